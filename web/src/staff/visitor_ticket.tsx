/** A conversation with support, behind the secret link of an e-mail. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { Load, Page } from '../ui/page';
import { useSecretLink } from './secret_link';
import { TicketThread } from './support_ticket_parts';

export default function VisitorTicket() {
  const t = useTexts().support;
  const params = useSecretLink();
  const query = useQuery({
    queryKey: ['tickets', params],
    queryFn: () => bodyOf(api.GET('/v1/visitor/tickets/{id}', { params })),
    refetchInterval: 15_000,
  });
  return (
    <Page title={query.data?.subject ?? t.desk} width="narrow">
      <Load query={query}>{(ticket) => <TicketThread ticket={ticket} secret={params.query.secret} />}</Load>
    </Page>
  );
}
