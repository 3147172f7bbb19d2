/** Finds the buyer's conversation about a listing. */
import { api, bodyOf, keyed } from '../api/client';
import { reloadAccountData } from '../api/queries';
import type { Offer } from '../api/types';

/** Opens the conversation if necessary, and returns its address. */
export async function conversationAbout(listing_id: string) {
  const room = await bodyOf(api.POST('/v1/rooms', { params: { header: keyed }, body: { listing_id } }));
  return `/messages/${room.id}`;
}

/** Never fails, because the offer is made: an error in its form would invite a second one. */
export function conversationAfterOffer({ listing_id }: Offer) {
  reloadAccountData('offers');
  return conversationAbout(listing_id).catch(() => '/offers');
}
