/** A conversation with support, behind the secret link of an e-mail. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { Page } from '../ui/page';
import { LoadByLink, useSecretLink } from './secret_link';
import { TicketThread } from './support_ticket_parts';

export default function VisitorTicket() {
  const t = useTexts().support;
  const { id, secret, request } = useSecretLink();
  const query = useQuery({
    queryKey: ['tickets', id, secret],
    queryFn: () => bodyOf(api.GET('/v1/visitor/tickets/{id}', request)),
    refetchInterval: 15_000,
  });
  return (
    <Page title={query.data?.subject ?? t.desk} width="narrow">
      <LoadByLink query={query}>{(ticket) => <TicketThread ticket={ticket} secret={secret} />}</LoadByLink>
    </Page>
  );
}
