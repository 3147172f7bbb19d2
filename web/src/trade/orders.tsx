/** One's purchases and sales. */
import { Link, useSearchParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import type { Order, OrderPage } from '../api/types';
import { formatDate, formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { LinePicture } from '../ui/line_picture';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { TradeTabs } from './trade_tabs';

/** The actions for which an order waits. */
const tasks: Record<string, keyof Texts['orders']['steps']> = {
  ship: 'ship',
  hand_over: 'handOver',
  confirm_receipt: 'confirmReceipt',
  approve_return: 'approveReturn',
  ship_return: 'shipReturn',
  receive_return: 'receiveReturn',
};

export default function Orders() {
  const t = useTexts();
  const [address] = useSearchParams();
  const role = address.get('role') === 'seller' ? 'seller' : 'buyer';
  const query = usePages(['orders', role], (cursor): Promise<OrderPage> =>
    bodyOf(api.GET('/v1/orders', { params: { query: { role, cursor } } })),
  );
  return (
    <Page title={t.orders.title} width="medium">
      <TradeTabs current={role} />
      <Rows
        query={query}
        none={
          <Message icon="orders" title={t.orders.none[role]}>
            <Link className="button primary" to={role === 'buyer' ? '/' : '/sell'}>
              {role === 'buyer' ? t.actions.browse : t.nav.sell}
            </Link>
          </Message>
        }
      >
        {(order) => <OrderRow key={order.id} order={order} role={role} />}
      </Rows>
    </Page>
  );
}

function OrderRow({ order, role }: { order: Order; role: 'buyer' | 'seller' }) {
  const t = useTexts();
  const [first, ...others] = order.lines;
  const other = role === 'buyer' ? order.seller : order.buyer;
  const task = order.allowed_actions.map((action) => tasks[action]).find(Boolean);
  return (
    <li>
      <Link className="row" to={`/orders/${order.id}`}>
        <LinePicture id={first!.listing_id} />
        <span className="row-text">
          <strong>
            {first!.title}
            {others.length > 0 && ` ${t.orders.andMore({ count: others.length })}`}
          </strong>
          <span className="quiet">
            {other.display_name} · {formatDate(order.placed_at, { day: 'numeric', month: 'short' })}
          </span>
          <span className="quiet">
            {t.orders.statuses[order.status]}
            {task && <b> · {t.orders.next({ step: t.orders.steps[task].name })}</b>}
          </span>
        </span>
        <strong>{formatMoney(order.totals.total)}</strong>
      </Link>
    </li>
  );
}
