import { conditions } from '../market';
import { parseMoney } from '../texts/format';
import type { Coordinates, SearchFilters } from './types';

/** The ways to sort the front page; '' is the best match first, and without words the newest. */
export const sortingsOf = (address: URLSearchParams) =>
  (['', '-published_at', 'distance', 'price', '-price'] as const).filter(
    (sort) => (sort !== '-published_at' || address.get('q')) && (sort !== 'distance' || address.get('near')),
  );

export const nearOf = (at: Coordinates) => `${at.latitude_e6 / 1e6},${at.longitude_e6 / 1e6}`;

/**
 * The filters of the API from the address of the front page, where prices are written as people write them.
 * Returns undefined if the address has a price and the market's main currency is not known yet.
 */
export function filtersOf(address: URLSearchParams, currency?: string): SearchFilters | undefined {
  if (!currency && (address.get('from') || address.get('to'))) return undefined;
  const priceOf = (name: string) => (currency ? parseMoney(address.get(name) ?? '', currency)?.amount : undefined);
  const sort = sortingsOf(address).find((one) => one === address.get('sort')) || undefined;
  const near = address.get('near') || undefined;
  return {
    q: address.get('q') || undefined,
    near,
    radius_km: (near && Number(address.get('radius'))) || undefined,
    category: address.get('category') || undefined,
    condition: conditions.find((one) => one === address.get('condition')),
    sort,
    'price[gte]': priceOf('from'),
    'price[lte]': priceOf('to'),
  };
}
