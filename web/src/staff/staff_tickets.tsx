/** The support desk. */
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { OneOf } from '../ui/next_step';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';
import { PageOfTicket } from './desks/subject';
import { TicketSummary, TicketThread } from './support_ticket_parts';

export default function SupportDesk() {
  const t = useTexts().support;
  const [status, setStatus] = useState<'open' | 'answered' | 'closed'>('open');
  const tickets = usePages(
    ['tickets', status],
    (cursor) => bodyOf(api.GET('/v1/admin/support-tickets', { params: { query: { cursor, status } } })),
    { refetchInterval: 5000 },
  );
  return (
    <StaffPage title={t.desk}>
      <div className="toolbar">
        <OneOf
          name="status"
          label={t.status}
          choices={t.statuses}
          value={status}
          onChange={(chosen) => setStatus(chosen as typeof status)}
        />
      </div>
      <Rows query={tickets} none={t.none}>
        {(ticket) => (
          <li key={ticket.id}>
            {' '}
            <details className="ticket">
              <summary className="row">
                <TicketSummary ticket={ticket} />
                <Icon name="down" />
              </summary>
              <TicketThread
                ticket={ticket}
                isStaff
                pageLink={ticket.context && <PageOfTicket page={ticket.context.page} />}
              />
            </details>
          </li>
        )}
      </Rows>
    </StaffPage>
  );
}
