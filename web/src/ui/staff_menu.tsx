/** The menu and the tabs around the pages of owner and staff. They only hide what the server would refuse. */
import './staff.css';

import { type ReactNode, useState } from 'react';
import { Link, useLocation } from 'react-router';

import { useStorefront } from '../market/storefront';
import { useHasTrade } from '../office/has_trade';
import { useWorkCounts } from '../office/to_do/queries';
import { useToolTexts } from '../texts/tool_texts';
import { WithGuide } from './guide_link';
import { Icon } from './icons';
import { listedPathOf, type MenuEntry, menuEntries, type MenuPage, toDoPath } from './staff_menu_entries';
import { useHasRole } from './staff_roles';

/** The state of the owner's unsaved changes on a page. */
export type DraftMarks = Record<string, 'changed' | 'refused' | undefined>;

/** Returns the entries of the viewer, and the one that has the present page, unless their roles forbid that page. */
export function useMenu(): { entries: MenuEntry[]; current?: MenuEntry } {
  const hasRole = useHasRole();
  const path = listedPathOf(useLocation().pathname);
  const trade = useHasTrade();
  const { extras, membership } = useStorefront();
  const traits = { trade, payments: trade || !!extras, membership: !!membership };
  const isShown = (page: MenuPage) =>
    page.roles.some(hasRole) && (!page.needs || traits[page.needs] || page.path === path);
  const entries = menuEntries(useToolTexts())
    .map((entry) => ({ ...entry, pages: entry.pages.filter(isShown) }))
    .filter(({ pages }) => pages.length > 0);
  return { entries, current: entries.find(({ pages }) => pages.some((page) => page.path === path)) };
}

export function MenuFrame({ marks = {}, children }: { marks?: DraftMarks; children: ReactNode }) {
  const { entries, current } = useMenu();
  return (
    <div className="staff">
      <Menu entries={entries} current={current} marks={marks} />
      <WithGuide tabs={current && <Tabs entry={current} marks={marks} />}>{children}</WithGuide>
    </div>
  );
}

/** A column beside the page. On a phone, a button with the name of the present entry unfolds it. */
function Menu({ entries, current, marks }: { entries: MenuEntry[]; current?: MenuEntry; marks: DraftMarks }) {
  const t = useToolTexts();
  const [isOpen, setOpen] = useState(false);
  const total = (useWorkCounts().data ?? []).reduce((sum, { count }) => sum + count, 0);
  const count = total > 0 && (
    <span className="work-count">
      <span aria-hidden>{total}</span>
      <span className="hidden">{t.staffMenu.waiting({ count: total })}</span>
    </span>
  );
  const link = (entry: MenuEntry) => {
    const { path } = entry.pages[0]!;
    return (
      <Link key={path} to={path} aria-current={entry === current || undefined} onClick={() => setOpen(false)}>
        {entry.name} {path === toDoPath && count}
        <Mark pages={entry.pages} marks={marks} />
      </Link>
    );
  };
  return (
    <nav className="staff-nav" aria-label={t.staff.title}>
      <button type="button" aria-expanded={isOpen} aria-controls="staff-desks" onClick={() => setOpen(!isOpen)}>
        <Icon name="shield" />
        <span className="quiet">{t.staff.title}</span> <strong>{current?.name}</strong> {count}
        <Icon name={isOpen ? 'up' : 'down'} />
      </button>
      <div id="staff-desks">
        {[...new Set(entries.map(({ group }) => group))].map((group) => (
          <div key={group} role="group" aria-labelledby={`desks-${group}`}>
            <span id={`desks-${group}`}>{t.staffMenu.groups[group]}</span>
            {entries.filter((entry) => entry.group === group).map(link)}
          </div>
        ))}
      </div>
    </nav>
  );
}

/** A page about one thing has a link back instead. */
function Tabs({ entry: { name, pages }, marks }: { entry: MenuEntry; marks: DraftMarks }) {
  const here = useLocation().pathname.replace(/\/$/, '');
  if (pages.length < 2 || pages.every(({ path }) => path !== here)) return null;
  return (
    <nav className="tabs staff-tabs" aria-label={name}>
      {pages.map((page) => (
        <Link key={page.path} to={page.path} aria-current={page.path === here ? 'page' : undefined}>
          {page.name}
          <Mark pages={[page]} marks={marks} />
        </Link>
      ))}
    </nav>
  );
}

function Mark({ pages, marks }: { pages: MenuPage[]; marks: DraftMarks }) {
  const found = pages.flatMap(({ path }) => marks[path] ?? []);
  return found.length > 0 && <span className={found.includes('refused') ? 'nav-mark refused' : 'nav-mark'} />;
}
