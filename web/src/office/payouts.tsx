/** All payouts of the market, for support. */
import { Link } from 'react-router';

import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { orderNumber } from '../trade/order_facts';
import { formatMoment } from '../ui/access';
import { ListPage } from './list_page';
import type { ItemOf } from './list_queries';
import { Status, type Tone } from './table';

type Payout = ItemOf<'payouts'>;

const tones: Partial<Record<Payout['status'], Tone>> = {
  pending: 'waiting',
  processing: 'waiting',
  paid: 'good',
  returned: 'bad',
};

export default function Payouts() {
  const t = useToolTexts();
  const statuses: Record<string, string> = t.lists.payoutStatuses;
  return (
    <ListPage
      list="payouts"
      title={t.desks.nav.payouts}
      keyOf={({ id }) => id}
      searchHint={t.lists.hints.payouts}
      statuses={statuses}
      marks={t.lists.marks.payouts}
      columns={[
        {
          name: t.lists.seller,
          kind: 'main',
          cell: ({ seller }) => <Link to={`/staff/people/${seller.id}`}>{seller.display_name}</Link>,
        },
        {
          name: t.lists.status,
          cell: ({ status, has_problem }) => (
            <Status tone={has_problem ? 'bad' : tones[status]}>
              {statuses[status]}
              {has_problem && status !== 'failed' && ` · ${t.lists.stuck}`}
            </Status>
          ),
        },
        { name: t.lists.number, cell: ({ id }) => orderNumber(id) },
        { name: t.lists.created, cell: ({ created_at }) => formatMoment(created_at) },
        { name: t.lists.amount, kind: 'side', cell: ({ amount }) => formatMoney(amount) },
        {
          name: t.lists.action,
          kind: 'number',
          cell: (payout) =>
            payout.has_problem && (
              <Link className="list-action" to={`/staff/payouts/${payout.id}`}>
                {t.lists.resolve} <span className="hidden">{orderNumber(payout.id)}</span>
              </Link>
            ),
        },
      ]}
    />
  );
}
