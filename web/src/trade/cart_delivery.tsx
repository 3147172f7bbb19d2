/** What delivery costs for one seller's lines of a cart, and what a further item would save. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Cart } from '../api/types';
import { useHomeCountry } from '../market/home_country';
import { countryName, formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { bundlePath, discountsQuery, nextTier } from './bundle_link';
import { TooHeavyNote } from './too_heavy';

/** Returns the ways of each seller and the quote, for the country in which the buyer probably lives. */
export function useCartDelivery(cart: Cart) {
  const query = { country: useHomeCountry() };
  return useQuery({
    queryKey: ['cart delivery', cart.id, cart.version, cart.totals, query],
    queryFn: () => bodyOf(api.GET('/v1/carts/{id}/delivery', { params: { path: { id: cart.id }, query } })),
    placeholderData: keepPreviousData,
  }).data;
}

type Ways = NonNullable<ReturnType<typeof useCartDelivery>>['data'][number]['ways'];

export function SellerDelivery({ ways, name, lines }: { ways: Ways; name: string; lines: Cart['lines'] }) {
  const t = useTexts();
  const country = countryName(ways.country!);
  const isSent = ways.options.some(({ method }) => method !== 'pickup');
  return (
    <div className="cart-note">
      <Icon name="truck" />
      <div>
        {ways.is_arranged && <p>{t.shipping.arrangeWith({ name })}</p>}
        {!ways.is_arranged && !isSent && (
          <TooHeavyNote
            lines={lines}
            country={ways.country ?? undefined}
            otherwise={ways.options.length === 0 ? t.shipping.notTo({ name, country }) : undefined}
          />
        )}
        {ways.options.map(({ method, price }) => (
          <p key={method} className="cart-way">
            <span>{t.shipping.methods[method]}</span>
            <span>{price.amount ? formatMoney(price) : t.listing.free}</span>
          </p>
        ))}
        {isSent && <p className="quiet">{t.shipping.forCountry({ country })}</p>}
      </div>
    </div>
  );
}

export function NextDiscount({ seller, lines }: { seller: string; lines: Cart['lines'] }) {
  const t = useTexts();
  const pieces = lines.reduce((sum, { quantity }) => sum + quantity, 0);
  const next = nextTier(useQuery(discountsQuery(seller)).data ?? [], pieces);
  if (!next) return null;
  const ids = lines.map(({ listing_id }) => listing_id);
  return (
    <p className="cart-note">
      <Icon name="tag" />
      <Link to={bundlePath(seller, ids)}>
        {t.bundles.addMore({ count: next.items_min - pieces, percent: next.percent_off })}
      </Link>
    </p>
  );
}
