import { QueryClientProvider } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import { createBrowserRouter, Navigate, Outlet, RouterProvider, useLocation, useRouteError } from 'react-router-dom';

import { queryClient, useMe } from './api/queries';
import { useTexts } from './texts/language';
import { Failure, Loading, Page } from './ui/page';
import { Shell } from './ui/shell';

type LoadPage = () => Promise<{ default: ComponentType }>;
const pages: LoadPage[] = [];

/** A page is loaded when it is opened, or in the background some seconds after the first one. */
function page(load: LoadPage) {
  pages.push(load);
  return { lazy: async () => ({ Component: (await load()).default }) };
}
setTimeout(() => pages.forEach((load) => void load().catch(() => undefined)), 5000);

const router = createBrowserRouter([
  {
    element: <Shell />,
    children: [
      {
        errorElement: <PageFailure />,
        children: [
          { path: '/', ...page(() => import('./pages/browse')) },
          { path: '/listings/:id', ...page(() => import('./pages/listing')) },
          { path: '/people/:id', ...page(() => import('./pages/person')) },
          { path: '/legal/:name', ...page(() => import('./pages/legal')) },
          { path: '/cart', ...page(() => import('./pages/cart')) },
          { path: '/sign-in', ...page(() => import('./pages/sign_in')) },
          { path: '/sign-in/provider', ...page(() => import('./pages/sign_in_provider')) },
          { path: '/sign-in/reset', ...page(() => import('./pages/password_reset')) },
          { path: '/sign-up', ...page(() => import('./pages/sign_up')) },
          {
            element: <SignedInOnly />,
            children: [
              { path: '/account', ...page(() => import('./pages/account')) },
              { path: '/account/security', ...page(() => import('./pages/security')) },
              { path: '/account/privacy', ...page(() => import('./pages/account_privacy')) },
              { path: '/account/events', ...page(() => import('./pages/events')) },
              { path: '/account/api-keys', ...page(() => import('./pages/api_keys')) },
              { path: '/wishlist', ...page(() => import('./pages/wishlist')) },
              { path: '/wishlist/searches/:id?', ...page(() => import('./pages/saved_searches')) },
              { path: '/offers', ...page(() => import('./pages/offers')) },
              { path: '/checkouts/:id', ...page(() => import('./pages/checkout')) },
              { path: '/orders', ...page(() => import('./pages/orders')) },
              { path: '/orders/:id', ...page(() => import('./pages/order')) },
              { path: '/orders/:id/receipt', ...page(() => import('./pages/receipt')) },
              { path: '/disputes/:id', ...page(() => import('./pages/dispute')) },
              { path: '/sell', ...page(() => import('./pages/sell')) },
              { path: '/sell/campaigns', ...page(() => import('./pages/campaigns')) },
              { path: '/sell/campaigns/:id', ...page(() => import('./pages/campaign')) },
              { path: '/sell/import', ...page(() => import('./pages/sell_import')) },
              { path: '/sell/coupons', ...page(() => import('./pages/sell_coupons')) },
              { path: '/sell/vacation', ...page(() => import('./pages/sell_vacation')) },
              { path: '/sell/new', ...page(() => import('./pages/sell_new')) },
              { path: '/sell/payouts', ...page(() => import('./pages/payouts')) },
              { path: '/sell/:id', ...page(() => import('./pages/sell_listing')) },
              { path: '/sell/integration', ...page(() => import('./pages/integration')) },
              { path: '/sell/integration/:id', ...page(() => import('./pages/webhook_endpoint')) },
              { path: '/notifications', ...page(() => import('./pages/notifications')) },
              { path: '/notifications/settings', ...page(() => import('./pages/notification_settings')) },
              { path: '/report/:target/:item', ...page(() => import('./pages/report')) },
              { path: '/cases', ...page(() => import('./pages/cases')) },
              { path: '/cases/:id', ...page(() => import('./pages/case')) },
              { path: '/support', ...page(() => import('./pages/support')) },
              { path: '/support/:id', ...page(() => import('./pages/support_ticket')) },
              { path: '/messages', ...page(() => import('./pages/messages')) },
              { path: '/messages/:id', ...page(() => import('./pages/conversation')) },
              {
                ...page(async () => ({ default: (await import('./ui/staff')).StaffOnly })),
                children: [
                  { path: '/staff/cases', ...page(() => import('./pages/staff_cases')) },
                  { path: '/staff/rules', ...page(() => import('./pages/staff_rules')) },
                  { path: '/staff/tickets', ...page(() => import('./pages/staff_tickets')) },
                  // The guard sends this address on to the first desk.
                  { path: '/staff', element: null },
                  { path: '/staff/people', ...page(() => import('./pages/staff_people')) },
                  { path: '/staff/people/:id', ...page(() => import('./pages/staff_person')) },
                  { path: '/staff/approvals', ...page(() => import('./pages/staff_approvals')) },
                  { path: '/staff/audit-log', ...page(() => import('./pages/staff_audit_log')) },
                  { path: '/staff/legal', ...page(() => import('./pages/staff_legal')) },
                ],
              },
            ],
          },
          { path: '*', ...page(() => import('./pages/not_found')) },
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
