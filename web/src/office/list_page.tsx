/** The page of a list for staff: filters, the table, and the export for administrators. */
import './list_page.css';

import type { ReactNode } from 'react';
import { Link } from 'react-router-dom';

import { formatDate } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { Load, Message } from '../ui/page';
import { StaffPage, useHasRole } from '../ui/staff';
import { csvSeparator, DownloadLink } from './download';
import { FilterBar, type FilterChoices } from './filters';
import { type ItemOf, type ListName, useFilters, useList, withOrderedDays } from './list_queries';
import { FillNotice } from './overview/fill_notice';
import { type Column, Table } from './table';

export interface ListLayout<Name extends ListName> {
  list: Name;
  title: string;
  columns: Column<ItemOf<Name>>[];
  keyOf: (item: ItemOf<Name>) => string;
}

interface ListPageProps<Name extends ListName> extends ListLayout<Name>, FilterChoices {
  /** Shown beside the export. */
  actions?: ReactNode;
  /** Shown above the filters. */
  children?: ReactNode;
}

export function ListPage<Name extends ListName>(props: ListPageProps<Name>) {
  const { list, title, columns, keyOf, actions, children, ...choices } = props;
  const t = useToolTexts();
  const hasRole = useHasRole();
  const [filters, change] = useFilters(list);
  const query = useList(list, filters);
  const file = new URLSearchParams({ ...withOrderedDays(filters), separator: csvSeparator() });
  const isFiltered = Object.keys(filters).length > 0;
  return (
    <StaffPage title={title} width="wide">
      <div className="buttons list-actions">
        {actions}
        {hasRole('administrator') && (
          <DownloadLink href={`/v1/admin/exports/${list}?${file}`}>{t.lists.export}</DownloadLink>
        )}
      </div>
      <FillNotice />
      {children}
      <FilterBar {...choices} filters={filters} change={change} />
      <Load query={query}>
        {(items) =>
          items.length > 0 ? (
            <>
              <Table label={title} columns={columns} items={items} keyOf={keyOf} />
              <p className="list-note">{t.lists.utc}</p>
            </>
          ) : query.hasNextPage ? (
            <p role="status">{t.lists.searching}</p>
          ) : (
            <Message icon="search" title={isFiltered ? t.states.noMatch : t.staff.nothing}>
              {isFiltered && (
                <Link className="button secondary" to={`/staff/${list}`}>
                  {t.lists.clear}
                </Link>
              )}
            </Message>
          )
        }
      </Load>
      <More query={query} />
    </StaffPage>
  );
}

/** The filters count days in UTC, so the lists show times in UTC, too. */
export const formatListed = (time: string) =>
  formatDate(time, { dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC' });

/** `role` names the person on a phone, where the table has no head. */
export function PersonLink({ person, role }: { person: { id: string; display_name: string }; role: string }) {
  return (
    <>
      <span className="list-role">{role}: </span>
      <Link to={`/staff/people/${person.id}`}>{person.display_name}</Link>
    </>
  );
}
