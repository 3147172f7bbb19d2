import type { Cart } from '../api/types';
import { formatMoney, type Money } from '../texts/format';
import { useTexts } from '../texts/language';

interface TotalsProps {
  totals: Cart['totals'];
  coupons: Cart['coupons'];
  bundles: Cart['bundle_discounts'];
  shipping?: Money;
}

/** Shows the total of a cart or checkout, with the buyer's fee, discounts and shipping. */
export function Totals({ totals, coupons, bundles, shipping }: TotalsProps) {
  const t = useTexts();
  const hasFee = totals.buyer_fee.amount > 0;
  const ofBundles = bundles.map((one) => ({ code: t.bundles.discount({ percent: one.percent_off }), ...one }));
  const changes = [...ofBundles, ...coupons]
    .filter(({ amount }) => amount.amount > 0)
    .map(({ code, amount }) => [code, `−${formatMoney(amount)}`]);
  if (shipping) changes.push([t.shipping.title, formatMoney(shipping)]);
  return (
    <>
      <dl className="totals" aria-live="polite">
        {(changes.length > 0 || hasFee) && <ItemsWithFee name={t.cart.items} totals={totals} />}
        {changes.map(([name, amount], index) => (
          <div key={index}>
            <dt>{name}</dt>
            <dd>{amount}</dd>
          </div>
        ))}
        <div className="total">
          <dt>{t.cart.total}</dt>
          <dd>{formatMoney(totals.total)}</dd>
        </div>
      </dl>
      {hasFee && <p className="fee-explanation">{t.fees.explained}</p>}
    </>
  );
}

/** The rows for the sum of the lines as the buyer has seen them, and for the fee in it. */
export function ItemsWithFee({ name, totals }: { name: string; totals: Pick<Cart['totals'], 'items' | 'buyer_fee'> }) {
  const t = useTexts();
  const { items, buyer_fee } = totals;
  return (
    <>
      <div>
        <dt>{name}</dt>
        <dd>{formatMoney({ ...items, amount: items.amount + buyer_fee.amount })}</dd>
      </div>
      {buyer_fee.amount > 0 && (
        <div className="part">
          <dt>{t.fees.ofWhich}</dt>
          <dd>{formatMoney(buyer_fee)}</dd>
        </div>
      )}
    </>
  );
}
