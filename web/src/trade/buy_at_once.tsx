/** A purchase in one request, from the page of a listing, if the buyer has nothing left to choose. */
import './buy_at_once.css';

import { keepPreviousData, useQuery } from '@tanstack/react-query';

import { useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { deliveryQuery } from '../catalog/listing_delivery';
import { offeredCountries } from '../market/countries';
import { addressesQuery } from '../market/home_country';
import { storefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { discountsQuery, percentFor, percentOf } from './bundle_link';
import { lastMethod } from './last_method';
import { useDeclaration } from './seller_kind';

export type Choices = NonNullable<ReturnType<typeof useChoices>>;

/** Returns nothing if the payment method, the delivery or the address has to be asked for. */
export function useChoices(listing: Listing, quantity: number) {
  const me = useMe();
  const known = me ? lastMethod(me.id) : undefined;
  const isPossible = !!me && (!!known || listing.buyer_price.amount === 0);
  const tiers = useQuery(discountsQuery(listing.seller_id)).data;
  const saved = useQuery({ ...addressesQuery, enabled: isPossible }).data;
  const addresses = saved?.filter(({ country }) => offeredCountries().includes(country));
  const { data: ways } = useQuery({
    ...deliveryQuery(listing, addresses?.[0]?.country, quantity),
    enabled: isPossible && !!addresses,
    placeholderData: keepPreviousData,
  });
  // The buyer must have seen who sells.
  if (useDeclaration(listing.seller_id) === undefined && storefront().duties.seller_kinds.on) return undefined;
  if (!isPossible || !addresses || !ways || !tiers || (!ways.is_arranged && ways.options.length !== 1))
    return undefined;
  const [shipping] = ways.options;
  const hasParcel = !!shipping && shipping.method !== 'pickup';
  if (hasParcel && addresses.length !== 1) return undefined;
  const address = hasParcel ? { ...addresses[0]!, id: undefined } : undefined; // a checkout's address has no id
  const { amount, currency } = listing.buyer_price;
  const percent = percentFor(tiers, quantity);
  const discount = { amount: percentOf(listing.price.amount * quantity, percent), currency };
  const total = { amount: amount * quantity - discount.amount + (shipping?.price.amount ?? 0), currency };
  const method = total.amount > 0 ? known : undefined;
  return total.amount > 0 && !method ? undefined : { total, method, shipping, address, percent, discount };
}

interface BuyAtOnceProps {
  choices: Choices;
  isPending: boolean;
  onBuy: () => void;
  /** Opens the checkout, where the buyer can choose otherwise. */
  onCheckOut: () => void;
}

export function BuyAtOnce({ choices, isPending, onBuy, onCheckOut }: BuyAtOnceProps) {
  const t = useTexts();
  const { total, method, shipping, address, percent, discount } = choices;
  const rows = [
    percent > 0 && [t.bundles.discount({ percent }), `−${formatMoney(discount)}`],
    shipping
      ? [t.shipping.methods[shipping.method], formatMoney(shipping.price)]
      : [t.shipping.title, t.shipping.toArrange],
    address && [t.shipping.sendTo, `${address.name}, ${address.line1}, ${address.city}`],
    method && [t.checkout.payWith, t.checkout.methods[method].name],
    [t.cart.total, formatMoney(total)],
  ].filter((row) => !!row);
  return (
    <section className="at-once" aria-label={t.listing.buy}>
      <dl className="totals" aria-live="polite">
        {rows.map(([name, value]) => (
          <div key={name} className={name === t.cart.total ? 'total' : undefined}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div className="buttons buying">
        <Button kind="primary" onPress={onBuy} isPending={isPending}>
          {`${t.listing.buy} · ${formatMoney(total)}`}
        </Button>
        <Button kind="plain" onPress={onCheckOut} isDisabled={isPending}>
          {t.cart.checkOut}
        </Button>
      </div>
    </section>
  );
}
