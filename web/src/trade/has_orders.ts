import { useQuery } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';

/** Returns false if orders and payouts mean nothing to the person: the market has only ads, and they have no order. */
export function useHasOrders(): boolean {
  const { has_checkout } = useStorefront();
  const me = useMe();
  const firstOrderAs = (role: 'buyer' | 'seller') =>
    bodyOf(api.GET('/v1/orders', { params: { query: { role, limit: 1 } } }));
  const earlier = useQuery({
    queryKey: ['orders', 'any'],
    queryFn: () => Promise.all([firstOrderAs('buyer'), firstOrderAs('seller')]),
    enabled: !!me && !has_checkout,
    staleTime: Infinity,
  });
  return has_checkout || !!earlier.data?.some((page) => page.data.length > 0);
}

/** Live messages reload it, like all queries that start with `orders`. */
export const summaryQuery = {
  queryKey: ['orders', 'summary'],
  queryFn: () => bodyOf(api.GET('/v1/me/order-summary')),
  staleTime: 60_000,
};

/** Returns the number of orders that wait for the person. */
export function useOrdersToDo(): number {
  const { data } = useQuery({ ...summaryQuery, enabled: !!useMe() });
  return data ? data.buyer.need_action + data.seller.need_action : 0;
}
