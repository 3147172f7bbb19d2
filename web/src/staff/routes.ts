/** The routes of the staff's pages. app.tsx loads this file when one of them is opened. */
import type { RouteObject } from 'react-router';

import { page, toolPage } from '../ui/lazy_page';

export const staffRoute: RouteObject = {
  ...toolPage(async () => ({ default: (await import('../ui/staff')).StaffOnly })),
  children: [
    { path: '/staff/to-do/:id?', ...toolPage(() => import('../office/to_do/page')) },
    { path: '/staff/payments/:id', ...toolPage(() => import('./desks/payment')) },
    { path: '/staff/payouts/:id', ...toolPage(() => import('./desks/payout')) },
    { path: '/staff/shipments/:id', ...toolPage(() => import('./desks/shipment')) },
    { path: '/staff/tickets/:id', ...toolPage(() => import('./desks/ticket')) },
    { path: '/staff/orders/:id', ...toolPage(() => import('./desks/order')) },
    { path: '/staff/disputes', ...toolPage(() => import('./desks/disputes')) },
    { path: '/staff/disputes/:id', ...toolPage(() => import('./desks/dispute')) },
    { path: '/staff/cases', ...toolPage(() => import('./staff_cases')) },
    { path: '/staff/cases/:id', ...toolPage(() => import('./staff_case')) },
    { path: '/staff/cases/appeals/:id', ...toolPage(() => import('./staff_appeal')) },
    { path: '/staff/moderate/:target', ...toolPage(() => import('./staff_moderate')) },
    { path: '/staff/tax-report', ...toolPage(() => import('../accounting/seller_report')) },
    { path: '/staff/books', ...toolPage(() => import('../accounting/books')) },
    { path: '/staff/books/months/:month', ...toolPage(() => import('../accounting/invoiced_month')) },
    { path: '/staff/books/invoices/:id', ...toolPage(() => import('../accounting/invoices')) },
    { path: '/staff/books/invoices/:id/:number', ...toolPage(() => import('../accounting/invoice')) },
    { path: '/staff/people/:id/statement', ...toolPage(() => import('../accounting/statement')) },
    { path: '/staff/members', ...toolPage(() => import('../membership/staff_page')) },
    { path: '/staff/rules', ...toolPage(() => import('./staff_rules')) },
    { path: '/staff/tickets', ...toolPage(() => import('./staff_tickets')) },
    // The guard sends this address on to the first desk.
    { path: '/staff', element: null },
    { path: '/staff/people', ...toolPage(() => import('../office/people')) },
    { path: '/staff/overview', ...toolPage(() => import('../office/overview/page')) },
    { path: '/staff/orders', ...toolPage(() => import('../office/orders')) },
    { path: '/staff/listings', ...toolPage(() => import('../office/listings')) },
    { path: '/staff/payouts', ...toolPage(() => import('../office/payouts')) },
    { path: '/staff/coupons', ...toolPage(() => import('../office/coupons')) },
    { path: '/staff/people/:id', ...toolPage(() => import('./staff_person')) },
    { path: '/staff/approvals', ...toolPage(() => import('./staff_approvals')) },
    { path: '/staff/money', ...toolPage(() => import('../money/staff_money')) },
    { path: '/staff/debts', ...toolPage(() => import('./staff_debts')) },
    { path: '/staff/audit-log', ...toolPage(() => import('./staff_audit_log')) },
    {
      path: '/staff/legal',
      ...page(() => import('../market/staff_legal'), undefined, 'owner', 'catalog'),
    },
  ],
};
