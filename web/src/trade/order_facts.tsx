/** The parts of an order that its page, its receipt and its dispute show. */
import type { ReactNode } from 'react';

import type { Order } from '../api/types';
import { addressLines } from '../market/address_format';
import { formatDate, formatMoney, type Money } from '../texts/format';
import { useTexts } from '../texts/language';
import { ItemsWithFee } from './totals';

export const formatMoment = (time: string) => formatDate(time, { dateStyle: 'medium', timeStyle: 'short' });
const formatDeduction = (one: Money) => formatMoney({ ...one, amount: -one.amount });

/** A row of a list with the class `totals`. It is left out if it has no value. */
export function Fact({ name, isTotal, children }: { name: string; isTotal?: boolean; children: ReactNode }) {
  if (!children) return null;
  return (
    <div className={isTotal ? 'total' : undefined}>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** The seller sees the prices that they have set, and the buyer those with the buyer's fee. */
export const pricesOf = (line: Order['lines'][number], isSeller: boolean) =>
  isSeller
    ? { each: line.unit_price, total: line.line_total }
    : { each: line.buyer_unit_price, total: line.buyer_line_total };

export function OrderTotals({ order: { totals }, isSeller }: { order: Order; isSeller: boolean }) {
  const t = useTexts();
  const hasFee = totals.buyer_fee.amount > 0;
  return (
    <>
      <dl className="totals">
        {isSeller ? (
          <>
            <Fact name={t.orders.items}>{formatMoney(totals.items)}</Fact>
            <Fact name={t.fees.buyerFee}>{hasFee && formatMoney(totals.buyer_fee)}</Fact>
          </>
        ) : (
          <ItemsWithFee name={t.orders.items} totals={totals} />
        )}
        <Fact name={t.orders.discount}>{totals.discount.amount > 0 && formatDeduction(totals.discount)}</Fact>
        <Fact name={t.orders.delivery}>{totals.shipping.amount > 0 && formatMoney(totals.shipping)}</Fact>
        <Fact name={t.cart.total} isTotal>
          {formatMoney(totals.total)}
        </Fact>
        <Fact name={t.orders.paidBack}>{totals.refunded.amount > 0 && formatDeduction(totals.refunded)}</Fact>
      </dl>
      {hasFee && !isSeller && <p className="fee-explanation">{t.fees.explained}</p>}
    </>
  );
}

export function OrderAddress({ order }: { order: Order }) {
  const t = useTexts();
  const to = order.fulfilment.address;
  if (!to) return null;
  const lines = [...addressLines(to), to.phone];
  return <Fact name={t.orders.address}>{lines.map((line, index) => line && <div key={index}>{line}</div>)}</Fact>;
}
