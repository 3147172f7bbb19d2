/** One case by its address. An open case can be decided, unless a colleague has it or must decide it. */
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import type { Case } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { BackLink, Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';
import { CaseFile } from './case_file';
import { ClaimedCase } from './claimed_case';

export default function StaffCase() {
  const { caseDesk: t, moderation } = useToolTexts();
  const { id = '' } = useParams();
  const navigate = useNavigate();
  const me = useMe()!;
  const query = useQuery({
    queryKey: ['opened case', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/cases/{id}', { params: { path: { id } } })),
    staleTime: Infinity,
    gcTime: 0,
  });
  function mayDecide({ allowed_decisions, lease, ruling }: Case) {
    const isTaken = lease && lease.moderator_id !== me.id && Date.parse(lease.until) > query.dataUpdatedAt;
    const needsColleague = ruling?.moderator_id === me.id && !me.roles.includes('administrator');
    return allowed_decisions.length > 0 && !isTaken && !needsColleague;
  }
  return (
    <StaffPage title={t.case} width="wide" above={<BackLink to="/staff/cases" name={moderation.queue} />}>
      <Load query={query}>
        {(shown) =>
          mayDecide(shown) ? (
            <ClaimedCase key={shown.id} shown={shown} onDone={() => void navigate('/staff/cases')} />
          ) : (
            <div className="two-columns">
              <CaseFile shown={shown} />
              {shown.allowed_decisions.length > 0 && <ProblemNote>{t.forColleague}</ProblemNote>}
            </div>
          )
        }
      </Load>
    </StaffPage>
  );
}
