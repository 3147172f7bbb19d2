/** The requests, members and invitations of a closed market. */
import './membership.css';

import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment, useFilter } from '../ui/access';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';
import { Decision } from './decision';
import { MemberInvitations } from './invitations';

export default function MembersPage() {
  const t = useToolTexts().members;
  const [status, filter] = useFilter('status', t.statuses);
  const query = usePages(
    ['members', status],
    (cursor) => bodyOf(api.GET('/v1/admin/members', { params: { query: { status, cursor } } })),
    { refetchInterval: 10_000 },
  );
  return (
    <StaffPage title={t.title}>
      <div className="access">
        <div>
          {filter}
          <Rows query={query} none={t.none}>
            {(one) => (
              <li key={one.id} className="row">
                <span className="row-text">
                  <Link to={`/staff/people/${one.id}`}>
                    <strong>{one.display_name}</strong>
                  </Link>
                  <span className="quiet">
                    {one.email_verified ? one.email : t.unverified({ email: one.email })}
                    {one.changed_at && ` · ${formatMoment(one.changed_at)}`}
                  </span>
                  {one.note && <q className="member-note">{one.note}</q>}
                </span>
                <Decision {...one} />
              </li>
            )}
          </Rows>
          <p className="quiet">{t.others}</p>
        </div>
        <MemberInvitations />
      </div>
    </StaffPage>
  );
}
