import { QueryClientProvider } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import { createBrowserRouter, Navigate, Outlet, RouterProvider, useLocation, useRouteError } from 'react-router-dom';

import { queryClient, useMe } from './api/queries';
import { ownerRoute, setupRoute } from './market/owner/routes';
import Browse from './catalog/browse';
import { addTextFiles, useTexts } from './texts/language';
import { Failure, Loading, Page } from './ui/page';
import { Shell } from './ui/shell';

type LoadPage = () => Promise<{ default: ComponentType }>;
const pages: LoadPage[] = [];

/** A page is loaded when it is opened, or in the background some seconds after the first one. */
function page(load: LoadPage) {
  pages.push(load);
  return { lazy: async () => ({ Component: (await load()).default }) };
}

/** A page that reads `useToolTexts`. */
function toolPage(load: LoadPage) {
  const { lazy } = page(load);
  return { lazy: async () => (await Promise.all([lazy(), addTextFiles('tools')]))[0] };
}

setTimeout(() => pages.forEach((load) => void load().catch(() => undefined)), 5000);

const router = createBrowserRouter([
  {
    element: <Shell />,
    children: [
      {
        errorElement: <PageFailure />,
        children: [
          // Most visits begin here. As a part of the main file, it needs no further round trip and compresses better.
          { path: '/', element: <Browse /> },
          { path: '/listings/:id', ...page(() => import('./catalog/listing')) },
          { path: '/people/:id', ...page(() => import('./accounts/person')) },
          { path: '/legal/:name', ...page(() => import('./market/legal')) },
          { path: '/pages/:id', ...page(() => import('./market/own_page')) },
          { path: '/cart', ...page(() => import('./trade/cart')) },
          { path: '/sign-in', ...page(() => import('./accounts/sign_in')) },
          { path: '/sign-in/provider', ...page(() => import('./accounts/sign_in_provider')) },
          { path: '/sign-in/reset', ...page(() => import('./accounts/password_reset')) },
          { path: '/sign-up', ...page(() => import('./accounts/sign_up')) },
          setupRoute,
          {
            element: <SignedInOnly />,
            children: [
              { path: '/account', ...page(() => import('./accounts/account')) },
              { path: '/account/security', ...page(() => import('./accounts/security')) },
              { path: '/account/privacy', ...page(() => import('./accounts/account_privacy')) },
              { path: '/account/events', ...toolPage(() => import('./integration/events')) },
              { path: '/account/api-keys', ...toolPage(() => import('./accounts/api_keys')) },
              { path: '/wishlist', ...page(() => import('./catalog/wishlist')) },
              { path: '/wishlist/searches/:id?', ...page(() => import('./catalog/saved_searches')) },
              { path: '/offers', ...page(() => import('./trade/offers')) },
              { path: '/checkouts/:id', ...page(() => import('./trade/checkout')) },
              { path: '/orders', ...page(() => import('./trade/orders')) },
              { path: '/orders/:id', ...page(() => import('./trade/order')) },
              { path: '/orders/:id/receipt', ...page(() => import('./trade/receipt')) },
              { path: '/disputes/:id', ...page(() => import('./trade/dispute')) },
              { path: '/sell', ...page(() => import('./catalog/sell')) },
              { path: '/sell/campaigns', ...toolPage(() => import('./promotion/campaigns')) },
              { path: '/sell/campaigns/:id', ...toolPage(() => import('./promotion/campaign')) },
              { path: '/sell/import', ...toolPage(() => import('./catalog/sell_import')) },
              { path: '/sell/coupons', ...page(() => import('./trade/sell_coupons')) },
              { path: '/sell/vacation', ...page(() => import('./catalog/sell_vacation')) },
              { path: '/sell/new', ...page(() => import('./catalog/sell_new')) },
              { path: '/sell/payouts', ...toolPage(() => import('./money/payouts')) },
              { path: '/sell/:id', ...page(() => import('./catalog/sell_listing')) },
              { path: '/sell/integration', ...toolPage(() => import('./integration/integration')) },
              { path: '/sell/integration/:id', ...toolPage(() => import('./integration/webhook_endpoint')) },
              { path: '/notifications', ...page(() => import('./community/notifications')) },
              { path: '/notifications/settings', ...page(() => import('./community/notification_settings')) },
              { path: '/report/:target/:item', ...page(() => import('./staff/report')) },
              { path: '/cases', ...page(() => import('./staff/cases')) },
              { path: '/cases/:id', ...page(() => import('./staff/case')) },
              { path: '/support', ...page(() => import('./staff/support')) },
              { path: '/support/:id', ...page(() => import('./staff/support_ticket')) },
              { path: '/messages', ...page(() => import('./community/messages')) },
              { path: '/messages/:id', ...page(() => import('./community/conversation')) },
              ownerRoute,
              {
                ...page(async () => ({ default: (await import('./ui/staff')).StaffOnly })),
                children: [
                  { path: '/staff/cases', ...toolPage(() => import('./staff/staff_cases')) },
                  { path: '/staff/rules', ...toolPage(() => import('./staff/staff_rules')) },
                  { path: '/staff/tickets', ...page(() => import('./staff/staff_tickets')) },
                  // The guard sends this address on to the first desk.
                  { path: '/staff', element: null },
                  { path: '/staff/people', ...toolPage(() => import('./staff/staff_people')) },
                  { path: '/staff/people/:id', ...toolPage(() => import('./staff/staff_person')) },
                  { path: '/staff/approvals', ...toolPage(() => import('./staff/staff_approvals')) },
                  { path: '/staff/audit-log', ...toolPage(() => import('./staff/staff_audit_log')) },
                  { path: '/staff/legal', ...page(() => import('./market/staff_legal')) },
                ],
              },
            ],
          },
          { path: '*', ...page(() => import('./ui/not_found')) },
        ],
      },
    ],
  },
]);

/** Sends people who are not signed in to the sign-in page, and back afterwards. */
function SignedInOnly() {
  const me = useMe();
  const { pathname, search } = useLocation();
  const t = useTexts();
  if (me) return <Outlet />;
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
  return (
    <Page title={t.states.failed}>
      <Failure error={useRouteError() as Error} onRetry={() => location.reload()} />
    </Page>
  );
}

export function App() {
  return (
    <QueryClientProvider client={queryClient}>
      <RouterProvider router={router} />
    </QueryClientProvider>
  );
}
