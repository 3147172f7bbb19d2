/** The frame of the pages for staff. It only hides what the server would refuse. */
import './staff.css';

import { type ComponentProps, useState } from 'react';
import { Navigate, NavLink, Outlet, useLocation } from 'react-router-dom';

import { useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { useHasTrade } from '../office/has_trade';
import type { ToolTexts } from '../texts/keys';
import { useToolTexts } from '../texts/tool_texts';
import { WithGuide } from './guide_link';
import { Icon } from './icons';
import { Message, Page } from './page';
import { TroubleBanner } from './trouble_banner';

export const staffRoles = ['moderator', 'support', 'administrator'] as const;
export type StaffRole = (typeof staffRoles)[number];

interface Desk {
  group: keyof ToolTexts['desks']['groups'];
  path: string;
  roles: StaffRole[];
  name: (t: ToolTexts) => string;
}

const desks: Desk[] = [
  { group: 'trade', path: '/staff/overview', roles: ['administrator'], name: (t) => t.desks.nav.overview },
  { group: 'trade', path: '/staff/orders', roles: ['support'], name: (t) => t.desks.nav.orders },
  { group: 'trade', path: '/staff/listings', roles: ['moderator', 'support'], name: (t) => t.desks.nav.listings },
  { group: 'trade', path: '/staff/people', roles: ['moderator', 'support'], name: (t) => t.staff.people },
  { group: 'trade', path: '/staff/payouts', roles: ['support'], name: (t) => t.desks.nav.payouts },
  { group: 'trade', path: '/staff/coupons', roles: ['support'], name: (t) => t.desks.nav.coupons },
  { group: 'work', path: '/staff/disputes', roles: ['support'], name: (t) => t.desks.nav.disputes },
  { group: 'work', path: '/staff/cases', roles: ['moderator'], name: (t) => t.moderation.queue },
  { group: 'work', path: '/staff/members', roles: ['moderator'], name: (t) => t.members.title },
  { group: 'work', path: '/staff/tickets', roles: ['support'], name: (t) => t.support.desk },
  { group: 'work', path: '/staff/approvals', roles: ['support'], name: (t) => t.staff.approvals },
  { group: 'finance', path: '/staff/books', roles: ['administrator'], name: (t) => t.desks.nav.books },
  { group: 'finance', path: '/staff/tax-report', roles: ['administrator'], name: (t) => t.desks.nav.taxReport },
  { group: 'finance', path: '/staff/money', roles: ['support'], name: (t) => t.staff.money },
  { group: 'finance', path: '/staff/debts', roles: ['support'], name: (t) => t.staff.debts },
  { group: 'administration', path: '/staff/rules', roles: ['moderator'], name: (t) => t.moderation.rules },
  { group: 'administration', path: '/staff/legal', roles: ['administrator'], name: (t) => t.legal.title },
  { group: 'administration', path: '/staff/audit-log', roles: ['administrator'], name: (t) => t.staff.auditLog },
  { group: 'administration', path: '/owner', roles: ['administrator'], name: (t) => t.staff.market },
];

const moneyPaths = ['/staff/orders', '/staff/payouts', '/staff/coupons', '/staff/disputes', '/staff/approvals'];
const extrasPaths = ['/staff/books', '/staff/money'];
const isAboutMoney = ({ group, path }: Desk) => group === 'finance' || moneyPaths.includes(path);

/** An administrator has every role. */
export function useHasRole() {
  const own = useMe()?.roles ?? [];
  return (role: StaffRole) => own.includes(role) || own.includes('administrator');
}

/** The route has to be a `toolPage`. An administrator starts at the overview, and other staff at their first desk. */
export function StaffOnly() {
  const t = useToolTexts();
  const hasRole = useHasRole();
  const { pathname } = useLocation();
  const hasTrade = useHasTrade();
  const { extras, membership } = useStorefront();
  const allowed = desks.filter((desk) => desk.roles.some(hasRole) && (membership || desk.path !== '/staff/members'));
  const own = allowed.filter((desk) => hasTrade || !isAboutMoney(desk) || (extras && extrasPaths.includes(desk.path)));
  const current = allowed.find((desk) => pathname.replace('/staff/moderate/', '/staff/cases/').startsWith(desk.path));
  const first = hasRole('administrator') ? own[0] : own.find((desk) => desk.group === 'work');
  if (current) {
    return (
      <>
        <TroubleBanner />
        <div className="staff">
          <Navigation own={own} current={current} />
          <WithGuide>
            <Outlet />
          </WithGuide>
        </div>
      </>
    );
  }
  if (first) return <Navigate to={first.path} replace />;
  return (
    <Page title={t.staff.only} ownHeading>
      <Message icon="warning" title={t.staff.only} isHeading />
    </Page>
  );
}

/** A column beside the page. On a phone, a button with the name of the present desk unfolds it. */
function Navigation({ own, current }: { own: Desk[]; current: Desk }) {
  const t = useToolTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <nav className="staff-nav" aria-label={t.staff.title}>
      <button type="button" aria-expanded={isOpen} aria-controls="staff-desks" onClick={() => setOpen(!isOpen)}>
        <Icon name="shield" />
        <span className="quiet">{t.staff.title}</span> <strong>{current.name(t)}</strong>
        <Icon name={isOpen ? 'up' : 'down'} />
      </button>
      <div id="staff-desks">
        {[...new Set(own.map((desk) => desk.group))].map((group) => (
          <div key={group} role="group" aria-labelledby={`desks-${group}`}>
            <span id={`desks-${group}`}>{t.desks.groups[group]}</span>
            {own
              .filter((desk) => desk.group === group)
              .map((desk) => (
                <NavLink key={desk.path} to={desk.path} onClick={() => setOpen(false)}>
                  {desk.name(t)}
                </NavLink>
              ))}
          </div>
        ))}
      </div>
    </nav>
  );
}

/** Pass `width="wide"` for tables, plots and columns. */
export function StaffPage(page: ComponentProps<typeof Page>) {
  return <Page width="medium" {...page} />;
}
