/** One's own conversation with support. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { BackLink, Load, Page } from '../ui/page';
import { TicketThread } from './support_ticket_parts';

export default function OwnTicket() {
  const t = useTexts().support;
  const { id = '' } = useParams();
  const query = useQuery({
    queryKey: ['tickets', id],
    queryFn: () => bodyOf(api.GET('/v1/support-tickets/{id}', { params: { path: { id } } })),
    refetchInterval: 15_000,
  });
  return (
    <Page title={query.data?.subject ?? t.desk} width="narrow" above={<BackLink to="/support" name={t.yours} />}>
      <Load query={query}>{(ticket) => <TicketThread ticket={ticket} />}</Load>
    </Page>
  );
}
