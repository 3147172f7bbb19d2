/** Contacts support about the page that one came from, and lists one's tickets. A visitor gets the answer by e-mail. */
import '../ui/account.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf, keyed, lastRefusal } from '../api/client';
import { useMe } from '../api/queries';
import { currentLanguage, useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { legalQuery } from '../ui/legal';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { TicketSummary } from './support_ticket_parts';

export default function Support() {
  const { support: t, account } = useTexts();
  const me = useMe();
  const [mailedTo, setMailedTo] = useState<string>();
  const navigate = useNavigate();
  const page =
    useSearchParams()[0]
      .get('from')
      ?.match(/^\/\w[!-~]{0,400}/)?.[0] ?? '/';
  // A repeated attempt needs the same body to keep its idempotency key.
  const [lastError] = useState(lastRefusal);
  async function send({ subject = '', text = '', email }: Record<string, string>) {
    const context = { page, user_agent: navigator.userAgent.slice(0, 300), last_error: lastError?.slice(0, 300) };
    if (email) {
      const body = { email, locale: currentLanguage(), subject, text, context };
      await bodyOf(api.POST('/v1/visitor/tickets', { params: { header: keyed }, body }));
      return setMailedTo(email);
    }
    const { id } = await bodyOf(
      api.POST('/v1/support-tickets', { params: { header: keyed }, body: { subject, text, context } }),
    );
    navigate(`/support/${id}`);
  }
  if (mailedTo)
    return (
      <Page title={t.contact} width="narrow" ownHeading>
        <Message icon="check" title={t.received} text={t.mailed({ email: mailedTo })} isHeading />
      </Page>
    );
  return (
    <Page title={t.contact} width="narrow">
      <Form draft="support" submit={t.send} onSubmit={send}>
        {!me && (
          <Field name="email" type="email" label={account.email} hint={t.emailHint} autoComplete="email" isRequired />
        )}
        <Field name="subject" label={t.subject} maxLength={120} isRequired />
        <Field name="text" label={t.question} hint={t.attached({ page })} rows={5} maxLength={2000} isRequired />
      </Form>
      {me ? <Tickets /> : <LockedOut />}
    </Page>
  );
}

function Tickets() {
  const t = useTexts().support;
  const tickets = usePages(
    ['tickets'],
    (cursor) => bodyOf(api.GET('/v1/support-tickets', { params: { query: { cursor } } })),
    { refetchInterval: 5000 },
  );
  return (
    <section>
      <h2>{t.yours}</h2>
      <Rows query={tickets} none={t.none}>
        {(ticket) => (
          <li key={ticket.id}>
            {' '}
            <Link className="row" to={`/support/${ticket.id}`}>
              <TicketSummary ticket={ticket} />
            </Link>
          </li>
        )}
      </Rows>
    </section>
  );
}

function LockedOut() {
  const t = useTexts();
  const hasImprint = useQuery(legalQuery).data?.data.some(({ page }) => page === 'imprint');
  return (
    <section className="stacked">
      <h2>{t.support.lockedOut}</h2>
      <Link className="button secondary" to="/sign-in/reset">
        {t.security.reset}
      </Link>
      {hasImprint && (
        <p>
          {t.support.byImprint} <Link to="/legal/imprint">{t.legal.pages.imprint}</Link>.
        </p>
      )}
    </section>
  );
}
