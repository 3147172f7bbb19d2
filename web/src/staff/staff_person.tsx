/** One account as staff see it, with what their role may do to it. */
import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { startActing } from '../api/session';
import { useToolTexts } from '../texts/tool_texts';
import { Checkboxes, choicesOf, formatMoment } from '../ui/access';
import { Button } from '../ui/button';
import { Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { Load } from '../ui/page';
import { Select } from '../ui/forms/select';
import { StaffPage, staffRoles, useHasRole } from '../ui/staff';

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
    <StaffPage title={query.data?.display_name ?? t.people}>
      <Load query={query}>
        {(account) => (
          <div className="access">
            <div className="summary">
              <strong role="status">
                {t.standings[account.standing]}
                {account.standing_reason && `: ${t.reasons[account.standing_reason]}`}
              </strong>
              <p>
                {account.email} · {t.since({ time: formatMoment(account.created_at) })}
              </p>
              <div className="buttons">
                <Link className="button" to={`/people/${id}`}>
                  {t.profile}
                </Link>
                {hasRole('administrator') && (
                  <Link className="button" to={`/staff/audit-log?about=${id}`}>
                    {t.history}
                  </Link>
                )}
              </div>
            </div>
            {hasRole('moderator') && account.roles.length === 0 && <Standing {...account} />}
            {hasRole('support') && account.roles.length === 0 && account.standing !== 'banned' && (
              <ActAs {...account} />
            )}
            {hasRole('administrator') && account.standing === 'good' && id !== me.id && <Roles {...account} />}
          </div>
        )}
      </Load>
    </StaffPage>
  );
}

function Standing({ id, standing, standing_reason }: Account) {
  const t = useToolTexts().staff;
  async function change({ reason, ban }: Record<string, string>) {
    const params = { path: { id } };
    const body = { reason: reason as keyof typeof t.reasons };
    if (ban) await bodyOf(api.POST('/v1/admin/users/{id}/ban', { params, body }));
    else if (standing === 'good') await bodyOf(api.POST('/v1/admin/users/{id}/suspend', { params, body }));
    else await bodyOf(api.POST('/v1/admin/users/{id}/reinstate', { params, body: {} }));
    await reload('staff person');
  }
  const canBan = standing !== 'banned';
  return (
    <section aria-labelledby="standing">
      <h2 id="standing">{t.restrict}</h2>
      <Form
        submit={standing === 'good' ? t.suspend : t.reinstate}
        isSecondary
        onSubmit={change}
        actions={
          canBan && (
            <Button type="submit" name="ban" value="yes">
              {t.ban}
            </Button>
          )
        }
      >
        <p className="quiet">{t.restrictHint}</p>
        {canBan && (
          <Select
            name="reason"
            label={t.reason}
            choices={choicesOf(t.reasons)}
            defaultValue={standing_reason ?? undefined}
            isRequired
          />
        )}
      </Form>
    </section>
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
