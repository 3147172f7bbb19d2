/** All orders of the market, for support. */
import { Link, useNavigate } from 'react-router';

import { colon, formatMoney } from '../texts/format';
import type { ToolTexts } from '../texts/keys';
import { useToolTexts } from '../texts/tool_texts';
import { orderNumber } from '../trade/order_facts';
import { formatMoment } from '../ui/access';
import { type ListLayout, ListPage, PersonLink } from './list_page';
import type { ItemOf } from './list_queries';
import { Status, type Tone } from './table';

const tones: Partial<Record<ItemOf<'orders'>['status'], Tone>> = {
  paid: 'waiting',
  accepted: 'waiting',
  shipped: 'good',
  delivered: 'good',
  received: 'good',
  disputed: 'bad',
  return_requested: 'bad',
  return_rejected: 'bad',
  returning: 'waiting',
  return_shipped: 'waiting',
};

export const ordersLayout = (t: ToolTexts): ListLayout<'orders'> => ({
  list: 'orders',
  title: t.desks.nav.orders,
  keyOf: ({ id }) => id,
  columns: [
    {
      name: t.orders.order,
      kind: 'main',
      cell: ({ id, title, line_count, placed_at, is_imported }) => (
        <>
          <Link to={`/staff/orders/${id}`}>
            {line_count > 1 ? t.lists.andMore({ title, count: line_count - 1 }) : title}
          </Link>
          <small>
            {orderNumber(id)} · {formatMoment(placed_at)}
            {is_imported && ` · ${t.orders.imported.title}`}
          </small>
        </>
      ),
    },
    {
      name: t.lists.status,
      cell: ({ status, is_imported }) => (
        <Status tone={is_imported ? 'ended' : tones[status]}>{t.orders.statuses[status]}</Status>
      ),
    },
    { name: t.lists.buyer, cell: ({ buyer }) => <PersonLink person={buyer} role={t.lists.buyer} /> },
    { name: t.lists.seller, cell: ({ seller }) => <PersonLink person={seller} role={t.lists.seller} /> },
    { name: t.lists.total, kind: 'side', cell: ({ total }) => formatMoney(total) },
    ...(['fees', 'refunds'] as const).map((sum) => ({
      name: t.lists[sum],
      kind: 'number' as const,
      cell: (order: ItemOf<'orders'>) =>
        order[sum].amount !== 0 && (
          <>
            <span className="list-role">
              {t.lists[sum]}
              {colon()}{' '}
            </span>
            {formatMoney(order[sum])}
          </>
        ),
    })),
  ],
});

export default function Orders() {
  const t = useToolTexts();
  const navigate = useNavigate();
  return (
    <ListPage
      {...ordersLayout(t)}
      searchHint={t.lists.hints.orders}
      statuses={t.orders.statuses}
      marks={t.lists.marks.orders}
      onEnter={(typed) => /^ord_\w+$/.test(typed) && navigate(typed)}
    />
  );
}
