import { conditions } from '../market';
import { parseMoney } from '../texts/format';
import type { Filters } from './types';

/** The ways to sort the front page; '' is the newest first. */
export const sortings = ['', 'price', '-price'] as const;

/**
 * The filters of the API from the address of the front page, where prices are written as people write them.
 * Returns undefined if the address has a price and the market's main currency is not known yet.
 */
export function filtersOf(address: URLSearchParams, currency?: string): Filters | undefined {
  if (!currency && (address.get('from') || address.get('to'))) return undefined;
  const priceOf = (name: string) => (currency ? parseMoney(address.get(name) ?? '', currency)?.amount : undefined);
  const sort = sortings.find((one) => one === address.get('sort')) || undefined;
  return {
    category: address.get('category') || undefined,
    condition: conditions.find((one) => one === address.get('condition')),
    sort,
    'price[gte]': priceOf('from'),
    'price[lte]': priceOf('to'),
  };
}
