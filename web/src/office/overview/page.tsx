/** The owner's overview: what waits, and the market's figures beside those of the period before. */
import './page.css';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { categoryName } from '../../catalog/category';
import { colon, formatDate, formatMoney } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { Icon } from '../../ui/icons';
import { Load, Loading } from '../../ui/page';
import { StaffPage } from '../../ui/staff';
import { useHasTrade } from '../has_trade';
import { Attention } from './attention';
import { extrasFigures, nextUntil, ordersOf, otherFigures, type Overview, sales, tradeFigures } from './figures';
import { FillNotice } from './fill_notice';
import { formatFigure, formatPercent, formatPeriod } from './formats';
import { type FigureProps, Plot, PlotTable } from './plot';

const lengths = ['day', 'week', 'month'] as const;

export default function OverviewPage() {
  const t = useToolTexts();
  const [address] = useSearchParams();
  const hasTrade = useHasTrade();
  const query = {
    by: lengths.find((one) => one === address.get('by')) ?? 'day',
    until: address.get('until') ?? undefined,
    currency: address.get('currency') ?? undefined,
  };
  const figures = useQuery({
    queryKey: ['overview', query],
    queryFn: () => bodyOf(api.GET('/v1/admin/overview', { params: { query } })),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  return (
    <StaffPage title={t.desks.nav.overview} width="wide">
      <FillNotice />
      <Attention />
      <Load query={figures} ghost={<Loading shape="block" count={1} />}>
        {(overview) => (
          <>
            <Controls overview={overview} now={figures.dataUpdatedAt} />
            <div className="figures" data-ads={!hasTrade || undefined}>
              {hasTrade && <FigureCard figure={sales} overview={overview} />}
              {hasTrade && <BestCategories overview={overview} />}
              {[...(hasTrade ? tradeFigures : []), ...extrasFigures(overview), ...otherFigures].map((one) => (
                <FigureCard key={one.name} figure={one} overview={overview} />
              ))}
            </div>
            {hasTrade && <p className="quiet figures-note">{t.overview.note}</p>}
          </>
        )}
      </Load>
    </StaffPage>
  );
}

function Controls({ overview, now }: { overview: Overview; now: number }) {
  const t = useToolTexts().overview;
  const [address] = useSearchParams();
  const { by, currency, current, before } = overview;
  const currencies = [...new Set([...overview.currencies, currency])].sort();
  function changed(name: string, value?: string) {
    const next = new URLSearchParams(address);
    if (value) next.set(name, value);
    else next.delete(name);
    return { to: `?${next.toString()}`, replace: true, preventScrollReset: true };
  }
  const chip = (name: string, value: string, text: string, chosen: string) => (
    <Link key={value} className="chip" {...changed(name, value)} aria-current={value === chosen || undefined}>
      {text}
    </Link>
  );
  return (
    <nav className="period" aria-label={t.period}>
      <div>{lengths.map((one) => chip('by', one, t.lengths[one], by))}</div>
      {currencies.length > 1 && <div>{currencies.map((one) => chip('currency', one, one, currency))}</div>}
      <div className="period-steps">
        <Link className="chip" {...changed('until', before.total.to)} aria-label={t.earlier}>
          <Icon name="back" />
        </Link>
        <strong aria-live="polite">{formatPeriod(by, current.total)}</strong>
        {address.has('until') ? (
          <Link className="chip" {...changed('until', nextUntil(by, current.total, now))} aria-label={t.later}>
            <Icon name="forward" />
          </Link>
        ) : (
          <span className="chip" aria-hidden>
            <Icon name="forward" />
          </span>
        )}
      </div>
      <p className="period-legend">
        <i aria-hidden />
        {t.periodBefore}
        {colon()} {formatPeriod(by, before.total)}
        <span>· {t.dayStart({ time: formatDate(current.total.to, { timeStyle: 'short' }) })}</span>
      </p>
    </nav>
  );
}

function FigureCard({ figure, overview }: FigureProps) {
  const t = useToolTexts().overview;
  const { currency, current, before } = overview;
  const [value, earlier] = [figure.valueOf(current.total), figure.valueOf(before.total)];
  const name = t.figures[figure.name];
  const isComparable = figure.unit !== 'share' && value !== undefined && earlier !== undefined && earlier > 0;
  return (
    <section className="figure" data-figure={figure.name}>
      <h2>{name}</h2>
      <p className="figure-value">
        <Link to={figure.listOf(current.total)}>
          <span className="hidden">{name}: </span>
          {formatFigure(figure, value, currency)}
        </Link>
        {isComparable && value !== earlier && (
          <span data-better={value < earlier === Boolean(figure.isBetterLow)}>
            {formatPercent(value / earlier - 1, 'exceptZero')}
          </span>
        )}
      </p>
      <Link className="figure-before" to={figure.listOf(before.total)}>
        {t.before({ value: formatFigure(figure, earlier, currency) })}
      </Link>
      <Plot figure={figure} overview={overview} />
      <PlotTable figure={figure} overview={overview} />
    </section>
  );
}

function BestCategories({ overview: { best_categories: best, current } }: { overview: Overview }) {
  const t = useToolTexts().overview;
  const most = Math.max(1, ...best.map((one) => one.sales.amount));
  return (
    <section className="figure best-categories">
      <h2>{t.categories}</h2>
      {best.length === 0 ? (
        <p className="quiet">{t.noSales}</p>
      ) : (
        <ol>
          {best.slice(0, 7).map(({ category, orders, sales: sold, sales_before: earlier }) => (
            <li key={category}>
              <Link to={ordersOf(current.total, { category })} title={t.before({ value: formatMoney(earlier) })}>
                <span>{categoryName(category)}</span> <small>{t.orderCount({ count: orders })}</small>{' '}
                <strong>{formatMoney(sold)}</strong>
                <i style={{ width: `${(100 * sold.amount) / most}%` }} />
              </Link>
            </li>
          ))}
        </ol>
      )}
      {best.length > 0 && <p className="figure-before">{t.categoriesHint}</p>}
    </section>
  );
}
