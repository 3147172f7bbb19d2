/** Opens the case of content that a moderator has come across, and goes on to it. */
import { useQuery } from '@tanstack/react-query';
import { Navigate, useParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { Load } from '../ui/page';
import { StaffPage } from '../ui/staff';

export default function Moderate() {
  const t = useToolTexts().caseDesk;
  const { target = '' } = useParams();
  const query = useQuery({
    queryKey: ['case of', target],
    queryFn: () => bodyOf(api.POST('/v1/admin/cases', { body: { target_id: target } })),
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <StaffPage title={t.case}>
      <Load query={query}>{({ id }) => <Navigate to={`/staff/cases/${id}`} replace />}</Load>
    </StaffPage>
  );
}
