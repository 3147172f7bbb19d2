import { useQuery } from '@tanstack/react-query';

import { api, bodyOf, Problem } from '../api/client';
import { useMe } from '../api/queries';
import { reloadStorefront, setStorefront, storefront, useStorefront } from '../market/storefront';

let hasMembersStorefront = false;

/** The server writes a visitor's storefront into the page. It lacks the front page and the private pages. */
async function loadMembersStorefront() {
  if (hasMembersStorefront || storefront().membership?.look === 'everybody') return;
  setStorefront(await bodyOf(api.GET('/v1/market/storefront')));
  hasMembersStorefront = true;
}

async function loadMembership() {
  try {
    const membership = await bodyOf(api.GET('/v1/membership'));
    if (membership.may_look) await loadMembersStorefront();
    return membership;
  } catch (error) {
    if (error instanceof Problem && error.status === 404) await reloadStorefront(); // the market has opened
    throw error;
  }
}

/** The repetition also renews the session's cookie, which the pictures of a closed market need. */
export function useMembership() {
  const me = useMe();
  const { membership } = useStorefront();
  return useQuery({
    queryKey: ['membership', me?.id, me?.email, me?.verification.email_verified],
    queryFn: loadMembership,
    enabled: !!me && !!membership,
    refetchInterval: 30_000,
  });
}
