/** One account as staff see it, with what their role may do to it. */
import './staff_person.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { startActing } from '../api/session';
import { useStorefront } from '../market/storefront';
import { PersonMembership } from '../membership/decision';
import { useHasTrade } from '../office/has_trade';
import { PersonTrade } from '../office/person_trade';
import { useToolTexts } from '../texts/tool_texts';
import { Checkboxes, choicesOf, formatMoment } from '../ui/access';
import { Field, Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { BackLink, Load } from '../ui/page';
import { StaffPage } from '../ui/staff';
import { staffRoles, useHasRole } from '../ui/staff_roles';
import { OpenReports, PersonsPast } from './past';
import { Standing } from './standing';

type Account = components['schemas']['user_view'];

export default function StaffPerson() {
  const t = useToolTexts().staff;
  const id = useParams().id!;
  const me = useMe()!;
  const hasRole = useHasRole();
  const query = useQuery({
    queryKey: ['staff person', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/users/{id}', { params: { path: { id } } })),
    staleTime: 0,
  });
  return (
    <StaffPage
      title={query.data?.display_name ?? t.people}
      width="wide"
      above={<BackLink to="/staff/people" name={t.people} />}
    >
      <Load query={query}>
        {(account) => (
          <div className="staff-person">
            <Summary {...account} />
            <div>
              <PersonTrade id={id} isSeller={account.capabilities.includes('seller')} />
              {hasRole('moderator') && <OpenReports id={id} />}
              {hasRole('moderator') && <PersonsPast id={id} />}
            </div>
            <div className="access">
              {hasRole('moderator') && account.roles.length === 0 && <PersonMembership id={id} />}
              {hasRole('moderator') && account.roles.length === 0 && <Standing {...account} />}
              {hasRole('support') && account.roles.length === 0 && account.standing !== 'banned' && (
                <ActAs {...account} />
              )}
              {hasRole('administrator') && account.standing === 'good' && id !== me.id && <Roles {...account} />}
              {hasRole('administrator') && account.roles.length > 0 && id !== me.id && <SecondFactor {...account} />}
            </div>
          </div>
        )}
      </Load>
    </StaffPage>
  );
}

function Summary({ id, standing, standing_reason, email, created_at, capabilities }: Account) {
  const { staff: t, accounting } = useToolTexts();
  const hasRole = useHasRole();
  const hasTrade = useHasTrade();
  const { duties, extras } = useStorefront();
  const hasInvoices = duties.invoices.on && (hasTrade || !!extras);
  const hasStatement = hasTrade && capabilities.includes('seller');
  return (
    <div className="summary">
      <strong role="status">
        {t.standings[standing]}
        {standing_reason && `: ${t.reasons[standing_reason]}`}
      </strong>
      <p>
        {email} · {t.since({ time: formatMoment(created_at) })}
      </p>
      <nav aria-label={t.people}>
        <Link to={`/people/${id}`}>{t.profile}</Link>
        {hasRole('administrator') && <Link to={`/staff/audit-log?about=${id}`}>{t.history}</Link>}
        {hasStatement && hasRole('support') && <Link to="statement">{accounting.statement.title}</Link>}
        {hasInvoices && hasRole('administrator') && (
          <Link to={`/staff/books/invoices/${id}`}>{accounting.invoices.title}</Link>
        )}
      </nav>
    </div>
  );
}

function ActAs({ id, display_name }: Account) {
  const t = useToolTexts().staff;
  const start = async () =>
    startActing(
      (await bodyOf(api.POST('/v1/admin/users/{id}/login-as', { params: { path: { id } }, body: {} }))).secret,
    );
  return (
    <section aria-labelledby="act-as">
      <h2 id="act-as">{t.roleNames.support}</h2>
      <Form submit={t.actAs({ name: display_name })} isSecondary onSubmit={start}>
        <p className="quiet">{t.actAsHint}</p>
      </Form>
    </section>
  );
}

function SecondFactor({ id }: Account) {
  const { staff: t, security } = useToolTexts();
  const [url, setUrl] = useState<string>();
  async function reset() {
    const call = api.POST('/v1/admin/users/{id}/reset-second-factor', { params: { path: { id } }, body: {} });
    setUrl((await bodyOf(call)).url);
  }
  return (
    <section aria-labelledby="reset-factor">
      <h2 id="reset-factor">{security.factor.title}</h2>
      {url ? (
        <Field name="url" label={t.enrolmentLink} hint={t.enrolmentLinkHint} value={url} isReadOnly />
      ) : (
        <Form submit={t.resetFactor} isSecondary onSubmit={reset}>
          <p className="quiet">{t.resetFactorHint}</p>
        </Form>
      )}
    </section>
  );
}

function Roles({ id, roles }: Account) {
  const { staff: t, actions, account } = useToolTexts();
  async function save(checked: Record<string, string>) {
    const body = { roles: staffRoles.filter((role) => checked[role]) };
    await bodyOf(api.PUT('/v1/admin/users/{id}/roles', { params: { path: { id } }, body }));
    await reload('staff person');
    notify(account.saved);
  }
  return (
    <Form submit={actions.save} isSecondary onSubmit={save}>
      <Checkboxes key={roles.join()} label={t.roles} choices={choicesOf(t.roleNames)} checked={roles} />
    </Form>
  );
}
