/** The frame of the pages for staff. It only hides what the server would refuse. */
import type { ComponentProps } from 'react';
import { Navigate, NavLink, Outlet, useLocation } from 'react-router-dom';

import { useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { Message, Page } from './page';

export const staffRoles = ['moderator', 'support', 'administrator'] as const;
export type StaffRole = (typeof staffRoles)[number];

interface Desk {
  path: string;
  roles: StaffRole[];
  name: (t: ReturnType<typeof useTexts>) => string;
}

const desks: Desk[] = [
  { path: '/staff/cases', roles: ['moderator'], name: (t) => t.moderation.queue },
  { path: '/staff/rules', roles: ['moderator'], name: (t) => t.moderation.rules },
  { path: '/staff/tickets', roles: ['support'], name: (t) => t.support.desk },
  { path: '/staff/people', roles: ['moderator', 'support'], name: (t) => t.staff.people },
  { path: '/staff/approvals', roles: ['support'], name: (t) => t.staff.approvals },
  { path: '/staff/money', roles: ['support'], name: (t) => t.staff.money },
  { path: '/staff/debts', roles: ['support'], name: (t) => t.staff.debts },
  { path: '/staff/legal', roles: ['administrator'], name: (t) => t.legal.title },
  { path: '/staff/audit-log', roles: ['administrator'], name: (t) => t.staff.auditLog },
  { path: '/owner', roles: ['administrator'], name: (t) => t.staff.market },
];

/** An administrator has every role. */
export function useHasRole() {
  const own = useMe()?.roles ?? [];
  return (role: StaffRole) => own.includes(role) || own.includes('administrator');
}

function useDesks() {
  const hasRole = useHasRole();
  return desks.filter((desk) => desk.roles.some(hasRole));
}

export function StaffOnly() {
  const t = useTexts();
  const own = useDesks();
  const { pathname } = useLocation();
  if (own.some((desk) => pathname.startsWith(desk.path))) return <Outlet />;
  if (own[0]) return <Navigate to={own[0].path} replace />;
  return (
    <Page title={t.staff.only} ownHeading>
      <Message icon="warning" title={t.staff.only} isHeading />
    </Page>
  );
}

export function StaffPage({ above, ...page }: ComponentProps<typeof Page>) {
  const t = useTexts();
  const tabs = (
    <>
      <nav className="tabs" aria-label={t.staff.title}>
        {useDesks().map((desk) => (
          <NavLink key={desk.path} to={desk.path}>
            {desk.name(t)}
          </NavLink>
        ))}
      </nav>
      {above}
    </>
  );
  return <Page {...page} width="medium" above={tabs} />;
}
