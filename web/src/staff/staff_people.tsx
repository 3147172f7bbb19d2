/** Staff find an account here, and see who has a role and who is restricted. */
import { Link, useNavigate } from 'react-router-dom';

import { api, bodyOf, Problem } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { useFilter } from '../ui/access';
import { Avatar } from '../ui/avatar';
import { Field, Form } from '../ui/forms/form';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';

async function findId(typed: string) {
  if (/^usr_\w+$/.test(typed)) return typed;
  const [found] = (await bodyOf(api.GET('/v1/admin/users', { params: { query: { email: typed } } }))).data;
  if (!found) throw new Problem(404, 'no_such_account');
  return found.id;
}

export default function StaffPeople() {
  const t = useToolTexts().staff;
  const navigate = useNavigate();
  const [group, groups] = useFilter('group', t.groups);
  const people = usePages(['staff people', group], (cursor) =>
    bodyOf(api.GET('/v1/admin/users', { params: { query: { group, cursor } } })),
  );
  return (
    <StaffPage title={t.people}>
      <div className="access">
        <Form submit={t.find} onSubmit={async ({ typed = '' }) => navigate(await findId(typed.trim()))}>
          <Field name="typed" label={t.emailOrId} isRequired />
        </Form>
        <section>
          {groups}
          <Rows query={people} none={t.nothing}>
            {({ id, display_name, email, roles, standing }) => (
              <li key={id}>
                <Link className="row" to={id}>
                  <Avatar id={id} name={display_name} />
                  <span className="row-text">
                    <strong>{display_name}</strong>
                    <span className="quiet">
                      {email} · {roles.map((role) => t.roleNames[role]).join(', ') || t.standings[standing]}
                    </span>
                  </span>
                </Link>
              </li>
            )}
          </Rows>
        </section>
      </div>
    </StaffPage>
  );
}
