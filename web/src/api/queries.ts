/** Queries that several pages share, and their live updates. */
import { type InfiniteData, QueryClient, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useSearchParams } from 'react-router';

import { pause, spread } from './busy';
import { findCart } from './cart';
import { api, bodyOf, Problem } from './client';
import { useLive } from './live';
import { hasSession, noteShownAccount, onSessionChange } from './session';
import type { Cart, Filters, Listing, ListingPage, RoomPage, SearchFilters, SearchPage } from './types';

let keepsLoadedData = false;

/** The components that `render` mounts take the data that is loaded already, even if they usually ask again. */
export function withLoadedData(render: () => void) {
  keepsLoadedData = true;
  render();
  keepsLoadedData = false;
}

/** A refusal is final, and the client has already repeated a request that met a busy market. */
const isWorthRepeating = (error: Error) =>
  !(error instanceof Problem) || error.status === 0 || (error.status >= 500 && error.code !== 'overloaded');

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: 10_000,
      gcTime: 30 * 60_000,
      refetchOnMount: () => !keepsLoadedData,
      retry: (count, error) => count < 4 && isWorthRepeating(error),
      retryDelay: (attempt) => spread(Math.min(300 * 2 ** attempt, 3500)),
    },
  },
});

onSessionChange((keepsPages) => {
  if (keepsPages) {
    void queryClient.resetQueries({ queryKey: ['cart'] }); // that of a guest has joined the account's
    return void queryClient.invalidateQueries();
  }
  if (!hasSession()) queryClient.setQueryData(['me'], null);
  void queryClient.invalidateQueries({ queryKey: ['me'] });
  // Later, when the pages of the person are gone, so that only what is still shown is loaded again.
  setTimeout(() => queryClient.resetQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'me' }));
});

export const meQuery = {
  queryKey: ['me'],
  queryFn: async () => {
    if (!hasSession() && !queryClient.getQueryData(['me'])) return null;
    try {
      const me = await bodyOf(api.GET('/v1/me'));
      noteShownAccount(me.id);
      return me;
    } catch (error) {
      if (error instanceof Problem && error.status === 401) return null;
      throw error;
    }
  },
  staleTime: 60_000,
};

/** The signed-in person: undefined while it loads, null if nobody is signed in. */
export function useMe() {
  return useQuery(meQuery).data;
}

export const cartQuery = { queryKey: ['cart'], queryFn: findCart };

/** The open cart: null for a visitor who has none. */
export function useCart() {
  const me = useMe();
  return useQuery({ ...cartQuery, enabled: me !== undefined });
}
/** Shows the cart of a response, unless a later one has arrived already. */
export function showCart(cart: Cart) {
  queryClient.setQueryData<Cart>(['cart'], (known) =>
    known?.id === cart.id && known.version > cart.version ? known : cart,
  );
}

export const vacationQuery = { queryKey: ['vacation'], queryFn: () => bodyOf(api.GET('/v1/me/seller/vacation')) };

/** Where a list begins if its address is a link to a further page. Such a cursor is valid only for visitors. */
export function useFirstCursor() {
  const [address] = useSearchParams();
  return (useMe() === null && address.get('cursor')) || '';
}

/** Pages of published listings. The server asks alike for a person's page (gateway/pages/person_page.cpp). */
export function listingsQuery(filters: Filters, firstCursor = '') {
  return {
    queryKey: ['listings', 'views', filters, firstCursor],
    queryFn: ({ pageParam }: { pageParam: string }): Promise<ListingPage> =>
      bodyOf(api.GET('/v1/listings', { params: { query: { ...filters, limit: 24, cursor: pageParam || undefined } } })),
    initialPageParam: firstCursor,
    getNextPageParam: (last: ListingPage) => (last.page.has_more ? last.page.next_cursor : undefined),
    staleTime: 60_000,
  };
}

/** Pages of hits. They continue those of gateway/pages/browse_page.cpp, whose cursor needs the same parameters. */
export function searchQuery(filters: SearchFilters, firstCursor = '') {
  // Counting the whole market is slow and says little.
  const isCounted = !!(filters.q || filters.category || filters.field || filters.near);
  return {
    queryKey: ['listings', 'hits', filters, firstCursor],
    queryFn: ({ pageParam }: { pageParam: string }): Promise<SearchPage> => {
      const query = { ...filters, facets: `${isCounted}` as const, limit: 24, cursor: pageParam || undefined };
      const facet_fields = filters.q ? 'all' : undefined;
      return bodyOf(api.GET('/v1/search', { params: { query: { ...query, facet_fields, sponsored: 'true' } } }));
    },
    initialPageParam: firstCursor,
    getNextPageParam: (last: SearchPage) => last.page.next_cursor,
    staleTime: 60_000,
  };
}

export function listingQuery(id: string) {
  return {
    queryKey: ['listing', id],
    queryFn: () => bodyOf(api.GET('/v1/listings/{id}', { params: { path: { id } } })),
  };
}

/** Returns the listing as a list has shown it, so that its page appears at once. */
function findInLists(id: string): Listing | undefined {
  const lists = queryClient.getQueriesData<InfiniteData<ListingPage>>({ queryKey: ['listings', 'views'] });
  const pages = lists.flatMap(([, list]) => list?.pages ?? []);
  return pages.flatMap((page) => page.data).find((listing) => listing.id === id);
}

export function personQuery(id: string) {
  return {
    queryKey: ['person', id],
    queryFn: () => bodyOf(api.GET('/v1/users/{id}', { params: { path: { id } } })),
  };
}

export function absenceQuery(id: string) {
  return {
    queryKey: ['vacation', id],
    queryFn: () => bodyOf(api.GET('/v1/users/{id}/absence', { params: { path: { id } } })),
  };
}

export const reviewsKey = (id: string, role?: 'seller' | 'buyer') => ['reviews', id, role];

export function ownPageQuery(revision: number, name: string) {
  return {
    queryKey: ['own page', revision, name],
    queryFn: () => bodyOf(api.GET('/v1/market/pages/{name}', { params: { path: { name } } })),
  };
}

export function orderQuery(id: string) {
  return {
    queryKey: ['orders', id],
    queryFn: () => bodyOf(api.GET('/v1/orders/{id}', { params: { path: { id } } })),
  };
}

/** After these live messages, changes may have been missed. */
export const interruptions = ['subscribed', 'gap'];

/** Loads queries again. Invalidation alone would keep a running first request, which may predate the change. */
export async function reload(...queryKey: string[]) {
  await queryClient.cancelQueries({ queryKey });
  await queryClient.invalidateQueries({ queryKey });
}

/** For each query that `follow` is loading: whether it has changed again meanwhile. */
const followed = new Map<string, boolean>();

/**
 * Reloads after a live message. The messages that arrive during the request and a pause share the next request. The
 * pause grows while they keep coming, so a popular listing does not make all who look at it flood the market.
 */
export async function follow(...queryKey: string[]) {
  const name = queryKey.join(' ');
  const isRunning = followed.has(name);
  followed.set(name, true);
  if (isRunning) return;
  for (let pauseMs = 100; followed.get(name); pauseMs = Math.min(2 * pauseMs, 3000)) {
    followed.set(name, false);
    await reload(...queryKey);
    await pause(spread(pauseMs));
  }
  followed.delete(name);
}

type LiveListing = Pick<Listing, 'id' | 'version' | 'price' | 'buyer_price' | 'auction'>;

/** After the first bid an auction's listing is frozen, so the live message of a further bid says all that is new. */
function isFurtherBid({ auction: next }: LiveListing, shown?: Listing): boolean {
  const { status, bids = 0 } = shown?.auction ?? {};
  return status === 'running' && next?.status === 'running' && bids > 0 && next.bids > bids;
}

/** Follows the listing while the page shows it. Live messages exist only for people who are signed in. */
export function useListing(id: string) {
  const me = useMe();
  const [bid, setBid] = useState<LiveListing>();
  const query = useQuery({
    ...listingQuery(id),
    select: (loaded): Listing =>
      bid?.id === id && bid.version > loaded.version ? { ...loaded, ...bid, version: loaded.version } : loaded,
    placeholderData: () => findInLists(id),
    staleTime: 0,
    refetchInterval: me ? false : 5000,
  });
  useLive(me ? `listing:${id}` : undefined, ({ type, data }) => {
    if (type === 'listing.updated' && isFurtherBid(data as LiveListing, query.data)) setBid(data as LiveListing);
    else if (type === 'listing.updated' || interruptions.includes(type)) void follow('listing', id);
  });
  return query;
}

/** The conversations, the latest first. */
export const roomsQuery = (filter: { archived?: 'true'; unread?: 'true'; listing_id?: string } = {}) => ({
  queryKey: ['rooms', filter],
  queryFn: ({ pageParam }: { pageParam: string }): Promise<RoomPage> =>
    bodyOf(api.GET('/v1/rooms', { params: { query: { ...filter, limit: 30, cursor: pageParam || undefined } } })),
  initialPageParam: '',
  getNextPageParam: (last: RoomPage) => (last.page.has_more ? last.page.next_cursor : undefined),
});

/** Number of unread messages in all conversations. */
export function useUnread(): number {
  const me = useMe();
  return useInfiniteQuery({ ...roomsQuery(), enabled: !!me }).data?.pages[0]?.unread_total ?? 0;
}

const laterReloads = new Map<string, ReturnType<typeof setTimeout>>();

function reloadLater(key: string) {
  clearTimeout(laterReloads.get(key));
  const timer = setTimeout(() => void follow(key), 2000);
  laterReloads.set(key, timer);
}

/** A new room or order can reach its list up to a second after its live message, so these lists load twice. */
export function reloadAccountData(key: string) {
  void follow(key);
  if (key !== 'cart') reloadLater(key);
}

const accountLists = ['rooms', 'orders', 'offers', 'membership', 'money'];

/** Lists that were requested less than this long ago are not requested again at once when the subscription starts. */
const justLoadedMs = 2000;

/** Follows what happens to the signed-in person: messages, orders, and the cart in other tabs. */
export function useLiveAccount() {
  const me = useMe();
  const loadedAt = useRef(0);
  useEffect(() => {
    loadedAt.current = Date.now();
  }, [me?.id]);
  useLive(me ? 'user' : undefined, (message) => {
    if (interruptions.includes(message.type)) {
      // The later reload alone finds a change between the first requests and the subscription.
      const isJustLoaded = message.type === 'subscribed' && Date.now() - loadedAt.current < justLoadedMs;
      accountLists.forEach(isJustLoaded ? reloadLater : reloadAccountData);
      reloadAccountData('cart');
    }
    const key = {
      'room.updated': 'rooms',
      'unread.updated': 'rooms',
      'order.updated': 'orders',
      'dispute.updated': 'orders',
      'shipment.updated': 'orders',
      'offer.updated': 'offers',
      'cart.updated': 'cart',
    }[message.type];
    if (key) reloadAccountData(key);
    if (String(message.data?.type).startsWith('membership.')) void reload('membership');
    if (message.type === 'notification.new' && message.data?.type === 'room.fraud_warning') {
      reloadAccountData('rooms');
      void queryClient.resetQueries({ queryKey: ['messages'] }); // a reload would keep the earlier pages
    }
    if (['order.updated', 'payout.updated', 'payout_account.updated'].includes(message.type))
      reloadAccountData('money');
  });
}
