/** One order, for its buyer and its seller. */
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { orderQuery, useMe } from '../api/queries';
import type { Order } from '../api/types';
import { useReadNotices } from '../community/read_notices';
import { Outlook } from '../money/outlook';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { OrderReviews } from '../ui/reviews';
import { ImportedOrderNote } from './imported_order';
import { OrderEarning } from './order_earning';
import { Fact, formatMoment, OrderAddress, orderNumber, OrderTotals, Parcel, paymentText } from './order_facts';
import { historyQuery, historyText } from './order_history';
import { OrderLines } from './order_items';
import { ReturnNote } from './order_return';
import { isReturnOpen, OrderSteps } from './order_steps';
import { Withdrawal } from './order_withdrawal';
import { OrderSeller } from './seller_kind';

export default function OrderPage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useQuery(orderQuery(id));
  const heading = (
    <>
      {t.orders.order} {query.data && <span className="order-number">{orderNumber(id)}</span>}
    </>
  );
  return (
    <Page title={t.orders.order} heading={heading}>
      <Load query={query}>{(order) => <OrderDetails order={order} />}</Load>
    </Page>
  );
}

function OrderDetails({ order }: { order: Order }) {
  const t = useTexts();
  const navigate = useNavigate();
  const isSeller = useMe()?.id === order.seller_id;
  const other = isSeller ? order.buyer : order.seller;
  useReadNotices(`/orders/${order.id}`);
  useReadNotices(`/checkouts/${order.checkout_id}`);
  const { postage } = order.labels ?? {};
  const write = useAction(async () => {
    const room = await bodyOf(api.POST('/v1/orders/{id}/conversation', { params: { path: { id: order.id } } }));
    navigate(`/messages/${room.id}`);
  });
  return (
    <div className="two-columns">
      <div className="case">
        {order.is_imported ? (
          <ImportedOrderNote order={order} />
        ) : (
          <OrderSteps order={order} role={isSeller ? 'seller' : 'buyer'} />
        )}
        <Withdrawal order={order} />
        <OrderLines order={order} isSeller={isSeller} />
        {!isReturnOpen(order) && <ReturnNote order={order} />}
        {!isSeller && <OrderSeller order={order} />}
        <OrderReviews order={order} other={other.display_name} />
        <History id={order.id} />
      </div>
      <aside className="summary">
        <dl className="totals">
          <Fact name={isSeller ? t.orders.buyer : t.listing.seller}>
            <Link to={`/people/${other.id}`}>{other.display_name}</Link>
          </Fact>
          <Fact name={t.orders.placed}>{formatMoment(order.placed_at)}</Fact>
          <Fact name={t.orders.payment}>{paymentText(t, order)}</Fact>
          <Fact name={t.orders.delivery}>
            {t.orders.methods[order.fulfilment.is_arranged ? 'arranged' : order.fulfilment.method]}
          </Fact>
          <OrderAddress order={order} />
          <Parcel name={t.orders.parcel} sent={order.fulfilment} />
          <Parcel name={t.orders.returnParcel} sent={order.return} />
        </dl>
        {isSeller ? <OrderEarning order={order} /> : <OrderTotals order={order} isSeller={false} />}
        {isSeller && <Outlook path="/v1/orders/{id}/outlook" id={order.id} version={order.version} />}
        {!!postage?.amount && order.fulfilment.shipment && order.labels?.outbound?.status === 'voiding' && (
          <p className="fee-explanation">{t.labels.heldUntilVoid}</p>
        )}
        <Button onPress={() => write.run()} isPending={write.isPending}>
          {t.orders.writeTo({ name: other.display_name })}
        </Button>
        <ProblemNote error={write.error} />
        {!order.is_imported && (
          <Link className="button plain" to={`/orders/${order.id}/receipt`}>
            {t.orders.receipt}
          </Link>
        )}
      </aside>
    </div>
  );
}

function History({ id }: { id: string }) {
  const t = useTexts();
  const query = useQuery(historyQuery(id));
  return (
    <section>
      <h2>{t.orders.history}</h2>
      <Load query={query} ghost={<Loading count={1} />}>
        {({ data }) => (
          <ol className="timeline">
            {data.map((entry, index) => (
              <li key={index}>
                <p>{historyText(t, entry)}</p>
                <p className="quiet">{formatMoment(entry.occurred_at)}</p>
              </li>
            ))}
          </ol>
        )}
      </Load>
    </section>
  );
}
