import { meQuery, queryClient, searchQuery } from './api/queries';
import { served } from './api/served';
import { App, router } from './app';
import { listParameters } from './catalog/addresses';
import { filtersOf } from './catalog/filters';
import { loadStorefront, storefront } from './market/storefront';
import { removeServedHead, takeOver } from './take_over';
import { loadTexts } from './texts/language';
import { applyScheme } from './ui/scheme';

/** The first page waits this long to learn who is signed in, so that the navigation does not appear later. */
const accountWaitMs = 2000;

/** Sends the first search before the page is drawn, unless the server has done it. */
function prefetchListings() {
  const address = listParameters(location);
  if (!address || served.hits || served.is_missing) return;
  void queryClient.prefetchInfiniteQuery(searchQuery(filtersOf(address, storefront().currency)));
}

const account = Promise.race([
  queryClient.prefetchQuery(meQuery),
  new Promise((resolve) => setTimeout(resolve, accountWaitMs)),
]);

const firstPath = location.pathname;
const pageCode = new Promise<void>((resolve) => {
  if (router.state.initialized) resolve();
  router.subscribe(({ initialized, location }) => {
    if (initialized) resolve();
    if (location.pathname !== firstPath) removeServedHead();
  });
});

applyScheme();
// With a top-level await, Rolldown would split the first page into many files, which compress worse.
void loadStorefront()
  .then(prefetchListings)
  .then(() => Promise.all([loadTexts(), account, pageCode]))
  .then(() => takeOver(<App />));
