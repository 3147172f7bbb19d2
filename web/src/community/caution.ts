import { useQuery } from '@tanstack/react-query';

import { listingQuery, personQuery } from '../api/queries';
import type { Order } from '../api/types';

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
