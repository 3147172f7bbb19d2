/** One case by its address. An open case is claimed, unless a colleague has it or must decide it. */
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from 'react-router-dom';

import { api, bodyOf, Problem } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { BackLink, Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';
import { CaseFile } from './case_file';
import { claim, ClaimedCase, isTaken } from './claimed_case';

async function openCase(id: string) {
  const shown = await bodyOf(api.GET('/v1/admin/cases/{id}', { params: { path: { id } } }));
  if (shown.allowed_decisions.length === 0) return { shown, isClaimed: false };
  try {
    return { shown: await claim(id), isClaimed: true };
  } catch (error) {
    if (!isTaken(error) && !(error instanceof Problem && error.status === 403)) throw error;
    return { shown, isClaimed: false };
  }
}

export default function StaffCase() {
  const { caseDesk: t, moderation } = useToolTexts();
  const { id = '' } = useParams();
  const navigate = useNavigate();
  const query = useQuery({
    queryKey: ['opened case', id],
    queryFn: () => openCase(id),
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <StaffPage title={t.case} width="wide" above={<BackLink to="/staff/cases" name={moderation.queue} />}>
      <Load query={query}>
        {({ shown, isClaimed }) =>
          isClaimed ? (
            <ClaimedCase key={shown.id} shown={shown} onDone={() => navigate('/staff/cases')} />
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
