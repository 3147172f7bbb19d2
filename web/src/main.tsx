import './styles/tokens.css';
import './styles/base.css';

import { createRoot } from 'react-dom/client';

import { filtersOf } from './catalog/filters';
import { meQuery, queryClient, searchQuery } from './api/queries';
import { App } from './app';
import { loadStorefront, storefront } from './market/storefront';
import { loadTexts } from './texts/language';
import { applyScheme } from './ui/scheme';

/** Sends the first search before the page is drawn. */
function prefetchListings() {
  if (location.pathname !== '/') return;
  const filters = filtersOf(new URLSearchParams(location.search), storefront().currency);
  void queryClient.prefetchInfiniteQuery(searchQuery(filters));
}

void queryClient.prefetchQuery(meQuery);
applyScheme();
// With a top-level await, Rollup would split the first page into many files, which compress worse.
void loadStorefront()
  .then(prefetchListings)
  .then(loadTexts)
  .then(() => createRoot(document.getElementById('root')!).render(<App />));
