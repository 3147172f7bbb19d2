/** The staff's lists in the API, and their filters, which the pages keep in the address. */
import { useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { paths } from '../api/schema';
import { shownTimeZone } from '../texts/format';
import { usePages } from '../ui/rows';

const parameters = {
  people: [],
  listings: ['seller', 'category', 'currency'],
  orders: ['seller', 'buyer', 'category', 'currency'],
  payouts: ['seller', 'currency'],
  coupons: ['seller'],
} as const;

export type ListName = keyof typeof parameters;
type PageOf<Name extends ListName> =
  paths[`/v1/admin/lists/${Name}`]['get']['responses'][200]['content']['application/json'];
export type ItemOf<Name extends ListName> = PageOf<Name>['data'][number];
export type Filters = Record<string, string>;

/** Returns the filters of the address that this list has, and a function that sets one or, with '', removes it. */
export function useFilters(list: ListName) {
  const [search, setSearch] = useSearchParams();
  const names: string[] = ['q', 'status', 'with', 'from', 'to', 'time_zone', ...parameters[list]];
  const filters: Filters = Object.fromEntries([...search].filter(([name, value]) => value && names.includes(name)));
  function change(name: string, value: string) {
    // A delayed change must not undo one that was made in the meantime.
    const next = new URLSearchParams(location.search);
    if (value) next.set(name, value);
    else next.delete(name);
    setSearch(next, { replace: true, preventScrollReset: true });
  }
  return [filters, change] as const;
}

/** Adds the time zone. While a person enters two days, the first may be after the last, which the API refuses. */
export function filtersForApi(filters: Filters): Filters {
  const { from, to } = filters;
  return { time_zone: shownTimeZone(), ...filters, ...(from && to && from > to && { from: to, to: from }) };
}

export function useTotals(list: ListName, filters: Filters) {
  const path = `/v1/admin/totals/${list}` as '/v1/admin/totals/people';
  return useQuery({
    queryKey: ['desk', 'list', list, filters, 'totals'],
    queryFn: () => bodyOf(api.GET(path, { params: { query: filtersForApi(filters) } })),
    staleTime: 0,
  }).data;
}

export function useList<Name extends ListName>(list: Name, filters: Filters, limit = 50) {
  return usePages<ItemOf<Name>>(['desk', 'list', list, filters, limit], async (cursor) => {
    const path = `/v1/admin/lists/${list}` as '/v1/admin/lists/people';
    const query = { ...filtersForApi(filters), limit, cursor };
    return (await bodyOf(api.GET(path, { params: { query } }))) as PageOf<Name>;
  });
}
