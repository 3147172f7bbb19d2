import { useQuery } from '@tanstack/react-query';

import { listingQuery, personQuery } from '../api/queries';
import type { Order } from '../api/types';
import { useStorefront } from '../market/storefront';

/**
 * Returns how to treat contact or payment data for this reader. The sender to a newcomer is asked first, but in an ad
 * or a pick-up, where people need phone numbers, only warned.
 */
export function useCaution(readerId?: string, listingId?: string | null, order?: Order): 'none' | 'warn' | 'ask' {
  const isNewcomer = useQuery({ ...personQuery(readerId ?? ''), enabled: !!readerId }).data?.is_newcomer ?? false;
  const listing = useQuery({ ...listingQuery(listingId ?? ''), enabled: !!readerId && !!listingId, retry: false }).data;
  if (!isNewcomer) return 'none';
  const ways = order ? [order.fulfilment] : (listing?.shipping_options ?? []);
  return listing?.classified || ways.some((way) => way?.method === 'pickup') ? 'warn' : 'ask';
}

/** Returns true if the safeguards may hold this person's links for a moderator. */
export function useMayBeHeld(authorId?: string): boolean {
  const enabled = useStorefront().safeguards.spam_holds && !!authorId;
  const author = useQuery({ ...personQuery(authorId ?? ''), enabled }).data;
  return enabled && (author?.is_newcomer ?? true);
}
