/** A support ticket, for its user and for staff. */
import './case.css';

import { Link } from 'react-router-dom';

import { api, bodyOf, keyed } from '../api/client';
import { reload } from '../api/queries';
import type { SupportTicket } from '../api/types';
import { formatRecent } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { ProblemNote } from '../ui/problem';

export function TicketSummary({ ticket }: { ticket: SupportTicket }) {
  const t = useTexts().support;
  return (
    <span className="case-row">
      <strong>{ticket.subject}</strong>
      <span className="quiet">
        {ticket.user.display_name} · {textOf(t.statuses, ticket.status)} · {formatRecent(ticket.changed_at)}
      </span>
    </span>
  );
}

export function TicketThread({ ticket, isStaff }: { ticket: SupportTicket; isStaff?: boolean }) {
  const t = useTexts().support;
  const base = isStaff ? '/v1/admin/support-tickets' : '/v1/support-tickets';
  const path = { id: ticket.id };
  const { context, user } = ticket;
  const isClosed = ticket.status === 'closed';
  const close = useAction(async () => {
    await bodyOf(api.POST(`${base}/{id}/close`, { params: { path }, body: {} }));
    await reload('tickets');
  });
  async function send({ text = '' }: Record<string, string>) {
    // Staff must have seen the latest message, which may be a colleague's answer.
    const header = isStaff ? { ...keyed, 'If-Match': `"v${ticket.version}"` } : keyed;
    await bodyOf(api.POST(`${base}/{id}/messages`, { params: { path, header }, body: { text } }));
    await reload('tickets');
  }
  return (
    <div className="case">
      <p className="quiet">
        {isStaff ? (
          <Link to={`/staff/people/${user.id}`}>{user.display_name || user.id}</Link>
        ) : (
          textOf(t.statuses, ticket.status)
        )}
        {context?.page && (
          <>
            {' '}
            · <Link to={context.page}>{context.page}</Link>
          </>
        )}
        {isStaff && [context?.last_error, context?.user_agent].map((fact) => fact && ` · ${fact}`)}
      </p>
      {ticket.messages.map(({ from_support, text, at }, index) => (
        <div key={index} className={from_support ? 'case-quote from-staff' : 'case-quote'}>
          <p className="quiet">
            {from_support ? t.desk : user.display_name} · {formatRecent(at)}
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
            !isClosed && (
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
