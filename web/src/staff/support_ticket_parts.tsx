/** A support ticket, for its user and for staff. */
import './case.css';

import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { reload } from '../api/queries';
import type { SupportTicket } from '../api/types';
import { OfficialMark } from '../community/marks';
import { formatRecent } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { ProblemNote } from '../ui/problem';
import { secretHeaders } from './secret_link';

/** Anybody can type an address. Only its owner has the link with which a visitor writes a second time. */
function useWriter({ visitor, user, messages }: SupportTicket) {
  const t = useTexts().support;
  if (!visitor) return user.display_name;
  const hasReplied = messages.slice(1).some(({ from_support }) => !from_support);
  return hasReplied ? visitor.email : t.unconfirmed({ email: visitor.email });
}

export function TicketSummary({ ticket }: { ticket: SupportTicket }) {
  const t = useTexts().support;
  const writer = useWriter(ticket);
  return (
    <span className="case-row">
      <strong>{ticket.subject}</strong>
      <span className="quiet">
        {writer} · {textOf(t.statuses, ticket.status)} · {formatRecent(ticket.changed_at)}
      </span>
    </span>
  );
}

interface ThreadProps {
  ticket: SupportTicket;
  isStaff?: boolean;
  /** Of a visitor's link. */
  secret?: string;
  /** Replaces the plain link to the page from which the ticket was opened. */
  pageLink?: ReactNode;
}

export function TicketThread({ ticket, isStaff, secret, pageLink }: ThreadProps) {
  const t = useTexts().support;
  const writer = useWriter(ticket);
  const base = isStaff ? '/v1/admin/support-tickets' : '/v1/support-tickets';
  const path = { id: ticket.id };
  const { context, user, visitor } = ticket;
  const isClosed = ticket.status === 'closed';
  const close = useAction(async () => {
    await bodyOf(api.POST(`${base}/{id}/close`, { params: { path }, body: {} }));
    await reload('tickets');
  });
  async function send({ text = '' }: Record<string, string>) {
    // Staff must have seen the latest message, which may be a colleague's answer.
    const header = isStaff ? { ...keyed, 'If-Match': `"v${ticket.version}"` } : keyed;
    const body = { text };
    if (secret)
      await bodyOf(
        api.POST('/v1/visitor/tickets/{id}/messages', {
          params: { path, header: { ...header, ...secretHeaders(secret) } },
          body,
        }),
      );
    else await bodyOf(api.POST(`${base}/{id}/messages`, { params: { path, header }, body }));
    await reload('tickets');
  }
  return (
    <div className="case-file">
      <p className="quiet">
        {isStaff && visitor ? (
          t.visitorNote
        ) : isStaff ? (
          <Link to={`/staff/people/${user.id}`}>{user.display_name || user.id}</Link>
        ) : (
          textOf(t.statuses, ticket.status)
        )}
        {context?.page && <> · {pageLink ?? <Link to={context.page}>{context.page}</Link>}</>}
        {isStaff && [context?.last_error, context?.user_agent].map((fact) => fact && ` · ${fact}`)}
      </p>
      {ticket.messages.map(({ from_support, text, at }, index) => (
        <div key={index} className={from_support ? 'case-quote from-staff' : 'case-quote'}>
          <p className="quiet">
            {from_support ? <OfficialMark of="staff" /> : writer} · {formatRecent(at)}
          </p>
          <p className="written">{text}</p>
        </div>
      ))}
      {!(isStaff && isClosed) && (
        <Form
          draft={`ticket ${ticket.id}`}
          submit={t.send}
          onSubmit={send}
          resets
          actions={
            !isClosed &&
            !secret && (
              <Button onPress={() => close.run()} isPending={close.isPending}>
                {t.close}
              </Button>
            )
          }
        >
          <Field name="text" label={t.reply} rows={3} maxLength={2000} isRequired />
        </Form>
      )}
      <ProblemNote error={close.error} />
    </div>
  );
}
