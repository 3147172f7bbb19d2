/** A purchase in one request, from the page of a listing, if the buyer has nothing left to choose. */
import '../ui/sign_in.css';
import './buy_at_once.css';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type MouseEvent, useEffect, useRef } from 'react';

import { useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { offeredCountries } from '../market/countries';
import { addressesQuery } from '../market/home_country';
import { storefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { ProblemNote } from '../ui/problem';
import { lastMethod } from './last_method';
import { OrderTerms, OrderWords } from './order_button';
import { BusyNote } from './payment_request';
import { listingsQuote, type Quote } from './quote';
import { SellerNote, useDeclaration } from './seller_kind';

export type Choices = NonNullable<ReturnType<typeof useChoices>['choices']>;
type Addresses = Awaited<ReturnType<typeof addressesQuery.queryFn>>;

/** Has no `choices` if the payment method, the delivery or the address has to be asked for. */
export function useChoices(listing: Listing, quantity: number) {
  const me = useMe();
  const known = me ? lastMethod(me.id) : undefined;
  const isPossible = !!me && (!!known || listing.buyer_price.amount === 0);
  const saved = useQuery({ ...addressesQuery, enabled: isPossible });
  const addresses = saved.data?.filter(({ country }) => offeredCountries().includes(country));
  const quote = useQuery({
    ...listingsQuote([listing], { country: addresses?.[0]?.country, quantity }),
    enabled: isPossible && !!addresses,
    placeholderData: keepPreviousData,
  });
  // The buyer must have seen who sells.
  const knowsSeller = useDeclaration(listing.seller_id) !== undefined || !storefront().duties.seller_kinds.on;
  const only = isPossible && knowsSeller && addresses && quote.data && onlyChoices(quote.data, addresses, known);
  return {
    choices: only ? { ...only, isOutdated: quote.isPlaceholderData } : undefined,
    isLoading: isPossible && (saved.isLoading || quote.isLoading),
  };
}

function onlyChoices(quote: Quote, addresses: Addresses, known: ReturnType<typeof lastMethod>) {
  const ways = quote.sellers[0]?.ways;
  if (!ways || (!ways.is_arranged && ways.options.length !== 1)) return undefined;
  const [shipping] = ways.options;
  const hasParcel = !!shipping && shipping.method !== 'pickup';
  if (hasParcel && addresses.length !== 1) return undefined;
  const address = hasParcel ? { ...addresses[0]!, id: undefined } : undefined; // a checkout's address has no id
  const { total, discount } = quote.totals;
  const percent = quote.bundle_discounts[0]?.percent_off ?? 0;
  const method = total.amount > 0 ? known : undefined;
  return total.amount > 0 && !method ? undefined : { total, method, shipping, address, percent, discount };
}

interface BuyAtOnceProps {
  choices: Choices;
  listing: Listing;
  quantity: number;
  error: Error | null;
  isPending: boolean;
  onBuy: () => void;
  /** Opens the checkout, where the buyer can choose otherwise. */
  onCheckOut: () => void;
  onClose: () => void;
}

/** The second half of a double click on "Buy now" may land on the button that pays. */
export function ignoreRepeatedClick(event: MouseEvent) {
  if (event.detail > 1) event.stopPropagation();
}

export function BuyAtOnce({
  choices,
  listing,
  quantity,
  isPending,
  error,
  onBuy,
  onCheckOut,
  onClose,
}: BuyAtOnceProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const t = useTexts();
  const { total, method, shipping, address, percent, discount } = choices;
  const rows = [
    quantity > 1 && [t.listing.quantity, `${quantity}`],
    percent > 0 && [t.bundles.discount({ percent }), `−${formatMoney(discount)}`],
    shipping
      ? [t.shipping.methods[shipping.method], formatMoney(shipping.price)]
      : [t.shipping.title, t.shipping.toArrange],
    address && [t.shipping.sendTo, `${address.name}, ${address.line1}, ${address.city}`],
    method && [t.checkout.payWith, t.checkout.methods[method].name],
    [t.cart.total, formatMoney(total)],
  ].filter((row) => !!row);
  return (
    <dialog
      ref={dialog}
      className="proof at-once"
      aria-label={t.listing.buy}
      onClose={onClose}
      onClickCapture={ignoreRepeatedClick}
    >
      <header>
        <h2>{listing.title}</h2>
        <Button kind="round" aria-label={t.actions.close} onPress={() => dialog.current?.close()}>
          <Icon name="close" />
        </Button>
      </header>
      <SellerNote seller={listing.seller_id} />
      <OrderTerms sellers={[listing.seller_id]} />
      <ProblemNote error={error} />
      <BusyNote />
      <dl className="totals" aria-live="polite">
        {rows.map(([name, value]) => (
          <div key={name} className={name === t.cart.total ? 'total' : undefined}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <Button kind="primary" onPress={onBuy} isPending={isPending} isDisabled={choices.isOutdated}>
        <OrderWords total={total} usual={`${t.listing.buy} · ${formatMoney(total)}`} />
      </Button>
      <Button kind="plain" onPress={onCheckOut} isDisabled={isPending}>
        {t.cart.checkOut}
      </Button>
    </dialog>
  );
}
