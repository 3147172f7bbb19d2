/** One support ticket by its address. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { useToolTexts } from '../../texts/tool_texts';
import { Load } from '../../ui/page';
import { TicketSummary, TicketThread } from '../support_ticket_parts';
import { watched } from './queries';
import { PageOfTicket } from './subject';
import { TaskPage } from './task_page';

export default function StaffTicket() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({
    queryKey: ['tickets', 'for staff', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/support-tickets/{id}', { params: { path: { id } } })),
    ...watched,
  });
  return (
    <TaskPage title={t.desks.kinds.tkt}>
      <Load query={query}>
        {(ticket) => (
          <>
            <TicketSummary ticket={ticket} />
            <TicketThread
              ticket={ticket}
              isStaff
              pageLink={ticket.context && <PageOfTicket page={ticket.context.page} />}
            />
          </>
        )}
      </Load>
    </TaskPage>
  );
}
