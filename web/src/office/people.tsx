/** All accounts of the market, for staff. */
import { useState } from 'react';
import { Link, useNavigate } from 'react-router';

import { api, bodyOf } from '../api/client';
import { Invitations } from '../staff/invitations';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment } from '../ui/access';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { useHasRole } from '../ui/staff_roles';
import { ListPage } from './list_page';
import { Status } from './table';

/** An id or a whole address needs no search. */
async function findExactly(typed: string) {
  if (/^usr_\w+$/.test(typed)) return typed;
  if (!typed.includes('@')) return undefined;
  const found = await bodyOf(api.GET('/v1/admin/users', { params: { query: { email: typed } } })).catch(() => null);
  return found?.data[0]?.id;
}

export default function People() {
  const t = useToolTexts();
  const navigate = useNavigate();
  const hasRole = useHasRole();
  const [isInviting, setInviting] = useState(false);
  return (
    <ListPage
      list="people"
      title={t.staff.people}
      keyOf={({ id }) => id}
      searchHint={t.lists.hints.people}
      statuses={t.staff.standings}
      marks={t.lists.marks.people}
      onEnter={(typed) => void findExactly(typed).then((id) => id && navigate(id))}
      actions={
        hasRole('administrator') && (
          <Button kind="primary" aria-expanded={isInviting} onPress={() => setInviting(!isInviting)}>
            <Icon name={isInviting ? 'close' : 'plus'} />
            <span>{t.invitations.invite}</span>
          </Button>
        )
      }
      columns={[
        {
          name: t.lists.name,
          kind: 'main',
          cell: ({ id, display_name, email }) => (
            <>
              <Link to={id}>{display_name}</Link>
              <small>{email}</small>
            </>
          ),
        },
        {
          name: t.staff.roles,
          cell: ({ roles, is_seller }) =>
            [...roles.map((role) => t.staff.roleNames[role]), ...(is_seller ? [t.lists.seller] : [])].join(', '),
        },
        { name: t.lists.joined, cell: ({ created_at }) => formatMoment(created_at) },
        {
          name: t.lists.status,
          kind: 'side',
          cell: ({ status }) => <Status tone={status === 'good' ? 'good' : 'bad'}>{t.staff.standings[status]}</Status>,
        },
      ]}
    >
      {isInviting && <Invitations />}
    </ListPage>
  );
}
