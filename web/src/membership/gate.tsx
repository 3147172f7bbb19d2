/** Shows a person's membership in place of a page that a closed market would refuse. The server does the refusing. */
import { Suspense } from 'react';
import { Outlet, useLocation } from 'react-router';

import { useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { lazyPart } from '../ui/lazy_part';
import { useMembership } from './queries';

const MembershipPage = lazyPart(() => import('./page'));

export function GatedOutlet() {
  const me = useMe();
  const { membership, pages } = useStorefront();
  const { data, error } = useMembership();
  const { pathname } = useLocation();
  const showsListings = /^\/($|(categories|listings|people|wishlist|cart)\b)/.test(pathname);
  // A visitor's storefront has only the public pages.
  const isPrivatePage = pathname.startsWith('/pages/') && pages.every(({ id }) => pathname !== `/pages/${id}`);
  const startsSelling =
    /^\/sell\/(new|import)/.test(pathname) || (pathname === '/sell' && !me?.capabilities.includes('seller'));
  const isRefused =
    ((showsListings || isPrivatePage) && membership?.look !== 'everybody' && !data?.may_look) ||
    (startsSelling && me && !data?.may_list);
  if (!membership || !isRefused) return <Outlet />;
  const empty = <main id="main" className="page" />;
  return <Suspense fallback={empty}>{me === null || data || error ? <MembershipPage /> : empty}</Suspense>;
}
