import { useQuery } from '@tanstack/react-query';

import { api, bodyOf, Problem } from '../api/client';
import { useMe } from '../api/queries';
import { reloadStorefront, useStorefront } from '../market/storefront';

async function loadMembership() {
  try {
    return await bodyOf(api.GET('/v1/membership'));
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
