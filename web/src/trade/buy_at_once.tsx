/** A purchase in one request, from the page of a listing, if the buyer has nothing left to choose. */
import './buy_at_once.css';

import { useQuery } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { offeredCountries } from '../market/countries';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { lastMethod } from './last_method';

export type Choices = NonNullable<ReturnType<typeof useChoices>>;

/** Returns nothing if the payment method, the delivery or the address has to be asked for. */
export function useChoices(listing: Listing, quantity: number) {
  const me = useMe();
  const [shipping, otherShipping] = listing.shipping_options ?? [];
  const { amount, currency } = listing.buyer_price;
  const total = { amount: amount * quantity + (shipping?.price.amount ?? 0), currency };
  const method = me && total.amount > 0 ? lastMethod(me.id) : undefined;
  const isPossible = !!me && !otherShipping && (total.amount === 0 || !!method);
  const hasParcel = shipping?.method !== 'pickup';
  // Like `addressesQuery`, whose module would bring the address form to this page.
  const { data: saved } = useQuery({
    queryKey: ['addresses'],
    queryFn: async () => (await bodyOf(api.GET('/v1/me/addresses'))).data,
    enabled: isPossible && hasParcel,
  });
  const addresses = hasParcel ? saved?.filter(({ country }) => offeredCountries().includes(country)) : [];
  if (!isPossible || !addresses || addresses.length > 1) return undefined;
  const address = addresses[0] && { ...addresses[0], id: undefined }; // a checkout's address has no id
  return shipping && hasParcel && !address ? undefined : { total, method, shipping, address };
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
  const { total, method, shipping, address } = choices;
  const rows = [
    shipping && [t.shipping.methods[shipping.method], formatMoney(shipping.price)],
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
