/** The frame of the pages for staff. */
import type { ComponentProps } from 'react';
import { Navigate, Outlet } from 'react-router';

import { useToolTexts } from '../texts/tool_texts';
import { Message, Page } from './page';
import { MenuFrame, useMenu } from './staff_menu';
import { TroubleBanner } from './trouble_banner';

/** The route has to be a `toolPage`. An administrator starts at the overview, and other staff at the list "To do". */
export function StaffOnly() {
  const t = useToolTexts();
  const { entries, current } = useMenu();
  const first = entries[0]?.pages[0];
  if (current) {
    return (
      <>
        <TroubleBanner />
        <MenuFrame>
          <Outlet />
        </MenuFrame>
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

/** Pass `width="wide"` for tables, plots and columns. */
export function StaffPage(page: ComponentProps<typeof Page>) {
  return <Page width="medium" {...page} />;
}
