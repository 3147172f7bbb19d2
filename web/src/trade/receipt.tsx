/** The receipt of an order, made for printing. */
import './receipt.css';

import { useQuery } from '@tanstack/react-query';
import { Link, Navigate, useParams } from 'react-router';

import { orderQuery, useMe } from '../api/queries';
import { Brand } from '../market/brand';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Fact, formatMoment, OrderAddress, orderNumber, OrderTotals, paymentText, pricesOf } from './order_facts';
import { OrderSeller } from './seller_kind';
import { Load, Page } from '../ui/page';

export default function Receipt() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useQuery(orderQuery(id));
  const isSeller = useMe()?.id === query.data?.seller_id;
  // Its money has not passed through this market, and the order's page says so.
  if (query.data?.is_imported) return <Navigate to={`/orders/${id}`} replace />;
  return (
    <Page
      title={t.orders.receipt}
      width="medium"
      above={
        <div className="receipt-brand">
          <Brand />
        </div>
      }
    >
      <Load query={query}>
        {(order) => (
          <div className="order-receipt">
            <dl className="totals">
              <Fact name={t.orders.order}>{orderNumber(order.id)}</Fact>
              <Fact name={t.orders.placed}>{formatMoment(order.placed_at)}</Fact>
              <Fact name={t.listing.seller}>{order.seller.display_name}</Fact>
              <Fact name={t.orders.buyer}>{order.buyer.display_name}</Fact>
              <OrderAddress order={order} />
              <Fact name={t.orders.payment}>{paymentText(t, order)}</Fact>
            </dl>
            <OrderSeller order={order} />
            <table>
              <thead>
                <tr>
                  <th>{t.orders.items}</th>
                  <th>{t.sell.price}</th>
                  <th>{t.orders.amount}</th>
                </tr>
              </thead>
              <tbody>
                {order.lines.map((line) => (
                  <tr key={line.id}>
                    <td>{line.title}</td>
                    <td>
                      {line.quantity} × {formatMoney(pricesOf(line, isSeller).each)}
                    </td>
                    <td>{formatMoney(pricesOf(line, isSeller).total)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
            <OrderTotals order={order} isSeller={isSeller} />
            <p className="quiet">
              {t.orders.receiptNote}
              <br />
              {order.id}
            </p>
            <div className="buttons">
              <Button kind="primary" onPress={() => print()}>
                {t.orders.print}
              </Button>
              <Link className="button" to={`/orders/${id}`}>
                {t.orders.see}
              </Link>
            </div>
          </div>
        )}
      </Load>
    </Page>
  );
}
