import { QueryClientProvider } from '@tanstack/react-query';
import { useEffect } from 'react';
import {
  createBrowserRouter,
  matchRoutes,
  Navigate,
  Outlet,
  RouterProvider,
  useLocation,
  useRouteError,
} from 'react-router';
import type { RouteObject } from 'react-router';

import { queryClient, useMe } from './api/queries';
import { hasSession } from './api/session';
import { reportUncaught } from './api/uncaught';
import Browse from './catalog/browse';
import { reloadAfterFailedImport } from './failed_import';
import { addTextFiles, useTexts } from './texts/language';
import { HasRoute } from './ui/has_route';
import { type LoadPage, page, toolPage } from './ui/lazy_page';
import { NotFound } from './ui/not_found';
import { Failure, Loading, Page } from './ui/page';
import { Shell } from './ui/shell';

const publicPages: LoadPage[] = [];
const memberPages: LoadPage[] = [];

const publicPage = (load: LoadPage) => page(load, publicPages);
const memberPage = (load: LoadPage) => page(load, memberPages);

/**
 * Loads the listed pages one at a time, so that a person's own requests do not queue behind all their files. A
 * browser that saves data loads each page only when it is opened.
 */
async function loadInBackground(): Promise<void> {
  await addTextFiles('further');
  if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData) return;
  for (const load of [...publicPages, ...(hasSession() ? memberPages : [])]) await load();
}
setTimeout(() => void loadInBackground().catch(() => undefined), 5000);

/** The server answers 404 to every other address: the build takes the paths from here (server_manifest.ts). */
const routes: RouteObject[] = [
  {
    element: <Shell />,
    errorElement: <PageFailure />,
    children: [
      {
        id: 'pages',
        errorElement: <PageFailure />,
        children: [
          // Most visits begin here. As a part of the main file, it needs no further round trip and compresses better.
          { path: '/', element: <Browse /> },
          { path: '/categories/:category', element: <Browse /> },
          { path: '/listings/:id/:slug?', ...publicPage(() => import('./catalog/listing')) },
          { path: '/people/:id', ...publicPage(() => import('./accounts/person')) },
          { path: '/people/:id/bundle', ...publicPage(() => import('./trade/bundle')) },
          { path: '/legal/:name', ...publicPage(() => import('./market/legal')) },
          { path: '/pages/:id', ...publicPage(() => import('./market/own_page')) },
          { path: '/cart', ...publicPage(() => import('./trade/cart')) },
          { path: '/sign-in', ...publicPage(() => import('./accounts/sign_in')) },
          { path: '/sign-in/provider', ...publicPage(() => import('./accounts/sign_in_provider')) },
          { path: '/sign-in/reset', ...publicPage(() => import('./accounts/password_reset')) },
          { path: '/verify-email/:id', ...page(() => import('./accounts/verify_email')) },
          { path: '/sign-up', ...publicPage(() => import('./accounts/sign_up')) },
          { path: '/account/second-factor', ...page(() => import('./accounts/second_factor_link')) },
          { path: '/account/invitation', ...toolPage(() => import('./staff/invitation_page')) },
          { path: '/support', ...publicPage(() => import('./staff/support')) },
          { path: '/report/:target?/:item?', ...page(() => import('./staff/report')) },
          { path: '/notices/:id', ...page(() => import('./staff/notice')) },
          { path: '/restrictions/:id', ...page(() => import('./staff/restriction')) },
          { path: '/tickets/:id', ...page(() => import('./staff/visitor_ticket')) },
          { path: '/fees', ...page(() => import('./market/fee_list'), undefined, 'messages') },
          {
            path: '/people/:id/withdrawal',
            ...page(() => import('./trade/withdrawal_instructions'), undefined, 'messages'),
          },
          { path: '/withdrawal', ...page(() => import('./extras/withdrawal_instructions'), undefined, 'messages') },
          { path: '/membership', ...page(() => import('./membership/page')) },
          { path: '/ranking', ...page(() => import('./market/ranking')) },
          {
            id: 'signed in',
            element: <SignedInOnly />,
            children: [
              { path: '/account', ...memberPage(() => import('./accounts/account')) },
              { path: '/account/security', ...memberPage(() => import('./accounts/security')) },
              { path: '/account/privacy', ...memberPage(() => import('./accounts/account_privacy')) },
              { path: '/account/events', ...toolPage(() => import('./integration/events')) },
              { path: '/account/api-keys', ...toolPage(() => import('./accounts/api_keys')) },
              { path: '/wishlist', ...memberPage(() => import('./catalog/wishlist')) },
              { path: '/wishlist/searches/:id?', ...memberPage(() => import('./catalog/saved_searches')) },
              { path: '/offers', ...memberPage(() => import('./trade/offers')) },
              { path: '/bids', ...page(() => import('./auctions/my_bids')) },
              { path: '/checkouts/:id', ...memberPage(() => import('./trade/checkout')) },
              { path: '/orders', ...memberPage(() => import('./trade/orders')) },
              { path: '/orders/:id', ...memberPage(() => import('./trade/order')) },
              { path: '/orders/:id/receipt', ...memberPage(() => import('./trade/receipt')) },
              { path: '/disputes/:id', ...memberPage(() => import('./trade/dispute')) },
              { path: '/sell', ...toolPage(() => import('./catalog/sell')) },
              { path: '/sell/campaigns', ...toolPage(() => import('./promotion/campaigns')) },
              { path: '/sell/campaigns/:id', ...toolPage(() => import('./promotion/campaign')) },
              { path: '/sell/extras', ...toolPage(() => import('./extras/offers_page')) },
              { path: '/sell/extras/:id', ...toolPage(() => import('./extras/purchase_page')) },
              { path: '/sell/import', ...toolPage(() => import('./catalog/sell_import')) },
              { path: '/sell/coupons', ...memberPage(() => import('./trade/sell_coupons')) },
              { path: '/sell/discounts', ...memberPage(() => import('./trade/sell_discounts')) },
              { path: '/sell/vacation', ...memberPage(() => import('./catalog/sell_vacation')) },
              { path: '/sell/kind', ...toolPage(() => import('./trade/sell_kind')) },
              { path: '/sell/new', ...memberPage(() => import('./catalog/sell_new')) },
              { path: '/sell/payouts', ...toolPage(() => import('./money/payouts')) },
              { path: '/sell/:id', ...memberPage(() => import('./catalog/sell_listing')) },
              { path: '/sell/integration', ...toolPage(() => import('./integration/integration')) },
              { path: '/sell/integration/:id', ...toolPage(() => import('./integration/webhook_endpoint')) },
              { path: '/notifications', ...memberPage(() => import('./community/notifications')) },
              { path: '/notifications/settings', ...memberPage(() => import('./community/notification_settings')) },
              { path: '/cases', ...memberPage(() => import('./staff/cases')) },
              { path: '/cases/:id', ...memberPage(() => import('./staff/case')) },
              { path: '/support/:id', ...memberPage(() => import('./staff/support_ticket')) },
              { path: '/messages', ...memberPage(() => import('./community/messages')) },
              { path: '/messages/:id', ...memberPage(() => import('./community/conversation')) },
              { path: '/sell/tax', ...toolPage(() => import('./accounting/tax_page')) },
              { path: '/sell/statement', ...toolPage(() => import('./accounting/statement')) },
              { path: '/account/invoices', ...toolPage(() => import('./accounting/invoices')) },
              { path: '/account/invoices/:number', ...toolPage(() => import('./accounting/invoice')) },
            ],
          },
          { path: '*', element: <NotFound /> },
        ],
      },
    ],
  },
];

export const router = createBrowserRouter(routes, {
  // The routes for staff and owner name many files, which would make every visitor's first page larger.
  async patchRoutesOnNavigation({ path, patch }) {
    if (!/^\/(staff|owner|setup)\b/.test(path)) return;
    const [owner, staff] = await Promise.all([import('./market/owner/routes'), import('./staff/routes')]);
    patch('pages', [owner.setupRoute]);
    patch('signed in', [owner.ownerRoute, staff.staffRoute]);
  },
});

const hasRoute = (path: string) => matchRoutes(router.routes, path)?.at(-1)?.route.path !== '*';

/** Sends people who are not signed in to the sign-in page, and back afterwards. */
function SignedInOnly() {
  const me = useMe();
  const { pathname, search } = useLocation();
  const t = useTexts();
  if (me) return <Outlet key={me.id} />;
  if (me === null) return <Navigate to={`/sign-in?next=${encodeURIComponent(pathname + search)}`} replace />;
  return (
    <Page title={t.states.loading}>
      <Loading />
    </Page>
  );
}

/** Shown when a page cannot be loaded, for example offline. */
function PageFailure() {
  const t = useTexts();
  const error = useRouteError() as Error;
  useEffect(() => reportUncaught(error), [error]);
  useEffect(() => void reloadAfterFailedImport(error), [error]);
  return (
    <Page title={t.states.failed}>
      <Failure error={error} onRetry={() => location.reload()} />
    </Page>
  );
}

export function App() {
  return (
    <QueryClientProvider client={queryClient}>
      <HasRoute value={hasRoute}>
        {/* In a transition, a field whose value is in the address would lag behind the keyboard. */}
        <RouterProvider router={router} useTransitions={false} />
      </HasRoute>
    </QueryClientProvider>
  );
}
