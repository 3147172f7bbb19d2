/** One order, for its buyer and its seller. */
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate, useParams } from 'react-router-dom';

import { api, bodyOf, keyed } from '../api/client';
import { orderQuery, useMe } from '../api/queries';
import type { Order } from '../api/types';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { LinePicture } from '../ui/line_picture';
import { Fact, formatMoment, OrderAddress, OrderTotals, pricesOf } from './order_facts';
import { OrderSteps } from './order_steps';
import { Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { OrderReviews } from '../ui/reviews';

export default function OrderPage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useQuery(orderQuery(id));
  return <Page title={t.orders.order}>{<Load query={query}>{(order) => <OrderDetails order={order} />}</Load>}</Page>;
}

function OrderDetails({ order }: { order: Order }) {
  const t = useTexts();
  const navigate = useNavigate();
  const isSeller = useMe()?.id === order.seller_id;
  const other = isSeller ? order.buyer : order.seller;
  const write = useAction(async () => {
    const room = await bodyOf(api.POST('/v1/rooms', { params: { header: keyed }, body: { order_id: order.id } }));
    navigate(`/messages/${room.id}`);
  });
  return (
    <div className="two-columns">
      <div className="case">
        <OrderSteps order={order} role={isSeller ? 'seller' : 'buyer'} />
        <Return order={order} />
        <ul className="lines">
          {order.lines.map((line) => (
            <li key={line.id} className="line">
              <LinePicture id={line.listing_id} />
              <div className="line-text">
                <Link to={`/listings/${line.listing_id}`}>{line.title}</Link>
                <span className="quiet">
                  {line.quantity} × {formatMoney(pricesOf(line, isSeller).each)}
                  {line.refunded_quantity > 0 && ` · ${t.orders.refundedCount({ count: line.refunded_quantity })}`}
                </span>
              </div>
              <strong className="line-total">{formatMoney(pricesOf(line, isSeller).total)}</strong>
            </li>
          ))}
        </ul>
        <OrderReviews order={order} other={other.display_name} />
        <History id={order.id} />
      </div>
      <aside className="summary">
        <dl className="totals">
          <Fact name={isSeller ? t.orders.buyer : t.listing.seller}>
            <Link to={`/people/${other.id}`}>{other.display_name}</Link>
          </Fact>
          <Fact name={t.orders.placed}>{formatMoment(order.placed_at)}</Fact>
          <Fact name={t.orders.payment}>{t.orders.payments[order.payment_status]}</Fact>
          <Fact name={t.orders.delivery}>{t.orders.methods[order.fulfilment.method]}</Fact>
          <OrderAddress order={order} />
          <Parcel parcel={order.fulfilment.shipment} />
        </dl>
        <OrderTotals order={order} isSeller={isSeller} />
        {order.commission && order.earning && (
          <dl className="totals">
            <Fact name={t.orders.commission}>{formatMoney(order.commission)}</Fact>
            <Fact name={t.orders.earning}>
              <strong>{formatMoney(order.earning)}</strong>
            </Fact>
          </dl>
        )}
        <Button onPress={() => write.run()} isPending={write.isPending}>
          {t.orders.writeTo({ name: other.display_name })}
        </Button>
        <ProblemNote error={write.error} />
        <Link className="button plain" to={`/orders/${order.id}/receipt`}>
          {t.orders.receipt}
        </Link>
      </aside>
    </div>
  );
}

function Parcel({ parcel }: { parcel: Order['fulfilment']['shipment'] }) {
  const t = useTexts();
  return <Fact name={t.orders.parcel}>{parcel && `${parcel.carrier} ${parcel.tracking_number ?? ''}`}</Fact>;
}

function Return({ order }: { order: Order }) {
  const t = useTexts();
  if (!order.return) return null;
  const lines = order.lines.filter((line) => line.return_quantity > 0);
  return (
    <section>
      <h2>{t.orders.return}</h2>
      <dl className="totals">
        <Fact name={t.orders.items}>{lines.map((line) => `${line.return_quantity} × ${line.title}`).join(', ')}</Fact>
        <Fact name={t.orders.reason}>{order.return.reason}</Fact>
        <Fact name={t.orders.rejection}>{order.return.rejection}</Fact>
        <Parcel parcel={order.return.shipment} />
      </dl>
    </section>
  );
}

function History({ id }: { id: string }) {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['orders', id, 'events'],
    queryFn: () => bodyOf(api.GET('/v1/orders/{id}/events', { params: { path: { id } } })),
  });
  const names = { ...t.orders.statuses, ...t.orders.events };
  return (
    <section>
      <h2>{t.orders.history}</h2>
      <Load query={query} ghost={<Loading count={1} />}>
        {({ data }) => (
          <ol className="timeline">
            {data.map(({ type, amount, cause, occurred_at }, index) => (
              <li key={index}>
                <p>
                  {names[type]}
                  {amount && `: ${formatMoney(amount)}`}
                  {cause && ` (${t.orders.causes[cause]})`}
                </p>
                <p className="quiet">{formatMoment(occurred_at)}</p>
              </li>
            ))}
          </ol>
        )}
      </Load>
    </section>
  );
}
