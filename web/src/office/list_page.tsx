/** The page of a list for staff: filters, the table, and the export for administrators. */
import './list_page.css';

import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { colon, formatMoney, shownTimeZone } from '../texts/format';
import { currentLanguage } from '../texts/language';
import { baseOf } from '../texts/locale';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { Load, Message } from '../ui/page';
import { StaffPage } from '../ui/staff';
import { useHasRole } from '../ui/staff_roles';
import { csvSeparator, DownloadLink } from './download';
import { FilterBar, type FilterChoices } from './filters';
import {
  type Filters,
  filtersForApi,
  type ItemOf,
  type ListName,
  useFilters,
  useList,
  useTotals,
} from './list_queries';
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
  const file = new URLSearchParams({ ...filtersForApi(filters), separator: csvSeparator() });
  if (baseOf(currentLanguage()) !== 'en')
    for (const [column, heading] of Object.entries(t.lists.columns)) file.append('heading', `${column}:${heading}`);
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
              <Totals list={list} filters={filters} />
              <Table label={title} columns={columns} items={items} keyOf={keyOf} />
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

function Totals({ list, filters }: { list: ListName; filters: Filters }) {
  const t = useToolTexts().lists;
  const totals = useTotals(list, filters);
  const hasSum = totals?.is_complete && totals.count > 0 && (list === 'orders' || list === 'payouts');
  const parts = [
    totals && (totals.is_complete ? t.count : t.countAtLeast)({ count: totals.count }),
    hasSum && t.sum({ sum: totals.sums.map((one) => formatMoney(one)).join(' + ') }),
    t.zone({ zone: shownTimeZone().replaceAll('_', ' ') }),
  ];
  return <p className="list-note">{parts.filter(Boolean).join(' · ')}</p>;
}

/** `role` names the person on a phone, where the table has no head. */
export function PersonLink({ person, role }: { person: { id: string; display_name: string }; role: string }) {
  return (
    <>
      <span className="list-role">
        {role}
        {colon()}{' '}
      </span>
      <Link to={`/staff/people/${person.id}`}>{person.display_name}</Link>
    </>
  );
}
