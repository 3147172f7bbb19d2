/** Links to the manual. They open another tab, so that unsaved changes stay. */
import './guide_link.css';

import type { ReactNode } from 'react';
import { useLocation } from 'react-router';

import { useTexts } from '../texts/language';
import { findGuide } from './guides';
import { Icon } from './icons';
import { PageGuide } from './page';

/** `page` is a path in docs/, without its ending. */
export function ManualLink({ page, label }: { page: string; label?: string }) {
  const t = useTexts();
  return (
    <a className="manual-link" href={`/manual/${page}.html`} hrefLang="en" target="_blank">
      <Icon name="help" />
      {label ?? t.manual.open}
    </a>
  );
}

/** Gives the `Page` inside it a link to its guide, below the tabs of its menu entry. */
export function WithGuide({ tabs, children }: { tabs?: ReactNode; children: ReactNode }) {
  const t = useTexts();
  const page = findGuide(useLocation().pathname);
  const top = (
    <>
      {tabs}
      {page && <ManualLink page={page} label={t.manual.guide} />}
    </>
  );
  return <PageGuide value={top}>{children}</PageGuide>;
}
