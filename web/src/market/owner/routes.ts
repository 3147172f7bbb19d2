/** The routes of the owner's pages. They are not loaded in the background. */
import type { ComponentType } from 'react';
import type { RouteObject } from 'react-router';

function page(load: () => Promise<{ default: ComponentType }>) {
  const loadTexts = async () => (await import('../../texts/owner_texts')).loadOwnerTexts();
  return { lazy: async () => ({ Component: (await Promise.all([load(), loadTexts()]))[0].default }) };
}

export const setupRoute: RouteObject = { path: '/setup', ...page(() => import('./setup/page')) };

export const ownerRoute: RouteObject = {
  path: '/owner',
  ...page(() => import('./frame')),
  children: [
    { index: true, ...page(() => import('./checklist')) },
    { path: 'look', ...page(() => import('./look')) },
    { path: 'front-page', ...page(() => import('./front_page/page')) },
    { path: 'pages', ...page(() => import('./pages/page')) },
    { path: 'categories', ...page(() => import('./categories/page')) },
    { path: 'fees', ...page(() => import('./fees/page')) },
    { path: 'terms', ...page(() => import('./terms')) },
    { path: 'extras', ...page(() => import('../../extras/owner_page')) },
    { path: 'delivery', ...page(() => import('./delivery/page')) },
    { path: 'auctions', ...page(() => import('../../auctions/owner_page')) },
    { path: 'languages', ...page(() => import('./languages/page')) },
    { path: 'regions', ...page(() => import('./regions')) },
    { path: 'duties', ...page(() => import('./duties/page')) },
    { path: 'services', ...page(() => import('./services/page')) },
    { path: 'membership', ...page(() => import('../../membership/owner_page')) },
    { path: 'safeguards', ...page(() => import('./safeguards/page')) },
    { path: 'search', ...page(() => import('./search/page')) },
    { path: 'places', ...page(() => import('./search/places_page')) },
    { path: 'go-live', ...page(() => import('./go_live/page')) },
    { path: 'mails', ...page(() => import('./trial_mails')) },
    { path: 'backups', ...page(() => import('./backups/page')) },
    { path: 'disk', ...page(() => import('./disk/page')) },
    { path: 'history', ...page(() => import('./history/page')) },
  ],
};
