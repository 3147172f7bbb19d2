/** The yearly report on sellers, with the sellers whose tax data is missing. */
import './tax.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { useStorefront } from '../market/storefront';
import { csvSeparator, DownloadLink } from '../office/download';
import { type Column, Status, Table } from '../office/table';
import { formatDate, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Select } from '../ui/forms/select';
import { More } from '../ui/more';
import { Load } from '../ui/page';
import { usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';

type Seller = components['schemas']['listed_seller'];

const YEARS_SHOWN = 12;
const VIEWS = ['reported', 'missing', 'near'] as const;

export default function SellerReport() {
  const t = useToolTexts().tax.report;
  const [address, setAddress] = useSearchParams();
  const now = new Date();
  // In January the report of the previous year is due.
  const year = Number(address.get('year')) || now.getUTCFullYear() - (now.getUTCMonth() === 0 ? 1 : 0);
  const view = VIEWS.find((one) => one === address.get('only')) ?? 'reported';
  const years = Array.from({ length: YEARS_SHOWN }, (_, n) => `${now.getUTCFullYear() - n}`);
  const { currencies, duties } = useStorefront();
  const withoutLimit = currencies.filter(
    (one) => one !== 'EUR' && !duties.seller_report.limits.some(({ currency }) => currency === one),
  );
  const status = useQuery({
    queryKey: ['tax report'],
    queryFn: () => bodyOf(api.GET('/v1/admin/tax-report')),
    refetchInterval: ({ state }) => (state.data?.is_counting ? 2000 : false),
    staleTime: 0,
  });
  return (
    <StaffPage title={t.title} width="wide">
      <Load query={status}>
        {({ is_on, is_counting }) => (
          <div className="tax-report">
            <p className="quiet">{t.intro}</p>
            {(!is_on || withoutLimit.length > 0) && (
              <p className="tax-request">
                {is_on ? t.noLimit({ currencies: withoutLimit.join(', ') }) : t.off}
                <Link to="/owner/duties">{t.duties}</Link>
              </p>
            )}
            <div className="toolbar">
              <Select
                name="year"
                label={t.year}
                choices={years.map((id) => ({ id, name: id }))}
                value={`${year}`}
                onChange={(chosen) => setAddress({ year: chosen, only: view })}
              />
              {!is_counting && (
                <DownloadLink href={`/v1/admin/tax-report/export?year=${year}&fees=all&separator=${csvSeparator()}`}>
                  {t.download}
                </DownloadLink>
              )}
              <span className="quiet" role="status">
                {is_counting
                  ? t.counting
                  : t.due({
                      date: formatDate(`${year + 1}-01-31`, { dateStyle: 'long', timeZone: 'UTC' }),
                    })}
              </span>
            </div>
            <nav className="tabs" aria-label={t.title}>
              {VIEWS.map((one) => (
                <Link key={one} to={`?year=${year}&only=${one}`} aria-current={one === view ? 'page' : undefined}>
                  {t.views[one]}
                </Link>
              ))}
            </nav>
            {!is_counting && <Sellers year={year} view={view} />}
          </div>
        )}
      </Load>
    </StaffPage>
  );
}

function Sellers({ year, view }: { year: number; view: (typeof VIEWS)[number] }) {
  const { tax, yourData } = useToolTexts();
  const t = tax.report;
  const only = view === 'near' ? undefined : view;
  const query = usePages(['tax report', year, view], (cursor) =>
    bodyOf(api.GET('/v1/admin/tax-report/sellers', { params: { query: { year, only, cursor } } })),
  );
  const sums = (name: 'consideration' | 'fees') => ({
    name: tax[name],
    kind: 'number' as const,
    cell: ({ figures }: Seller) => (
      <>
        <span className="tax-cell-name">{tax[name]} </span>
        {figures.map(({ total }) => formatMoney(total[name])).join(' + ')}
      </>
    ),
  });
  const columns: Column<Seller>[] = [
    {
      name: t.seller,
      kind: 'main',
      cell: ({ seller, record, is_reported }) => (
        <>
          {record.status === 'closed' ? (
            t.deleted
          ) : (
            <Link to={`/staff/people/${seller.id}`}>{seller.display_name || yourData.anonymous}</Link>
          )}
          {!is_reported && <small>{record.is_outside_eu ? t.outsideEu : t.below}</small>}
          {record.deadline_at && (
            <small>{t.asked({ reminders: record.reminders, date: formatDate(record.deadline_at) })}</small>
          )}
        </>
      ),
    },
    {
      name: tax.sales,
      kind: 'number',
      cell: ({ figures }) => (
        <>
          <span className="tax-cell-name">{tax.sales} </span>
          {figures.reduce((sum, { total }) => sum + total.sales, 0)}
        </>
      ),
    },
    sums('consideration'),
    sums('fees'),
    {
      name: t.taxData,
      kind: 'side',
      cell: ({ record: { has_data, is_outdated, status } }) => {
        if (status === 'held') return <Status tone="bad">{t.held}</Status>;
        if (is_outdated) return <Status tone="waiting">{t.outdated}</Status>;
        return <Status tone={has_data ? 'good' : 'waiting'}>{has_data ? t.complete : t.missing}</Status>;
      },
    },
  ];
  return (
    <>
      <Load query={query}>
        {(sellers) =>
          sellers.length === 0 ? (
            <p className="row quiet">{t.none[view]}</p>
          ) : (
            <Table label={t.views[view]} columns={columns} items={sellers} keyOf={({ seller }) => seller.id} />
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}
