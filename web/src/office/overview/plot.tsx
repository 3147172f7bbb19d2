/** One figure as bars, in front of those of the period before. Keyboards and screen readers use the table beside it. */
import { useState } from 'react';
import { Link } from 'react-router';

import { colon } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { type Bucket, type Figure, type Overview, roundUp } from './figures';
import { formatBucket, formatFigure } from './formats';

export interface FigureProps {
  figure: Figure;
  overview: Overview;
}

export function Plot({ figure, overview: { by, currency, current, before } }: FigureProps) {
  const t = useToolTexts().overview;
  const [pointed, setPointed] = useState<number>();
  const values = current.buckets.map(figure.valueOf);
  const earlier = before.buckets.map(figure.valueOf);
  const all = [...values, ...earlier].map((value) => value ?? 0);
  const top = roundUp(Math.max(...all));
  const bottom = -roundUp(-Math.min(...all));
  /** In percent, from the upper edge. */
  const depthOf = (value: number) => (top === bottom ? 100 : (100 * (top - value)) / (top - bottom));
  const bar = (className: string, value = 0) => {
    const [upper, lower] = [depthOf(Math.max(value, 0)), depthOf(Math.min(value, 0))];
    return (
      value !== 0 && <i className={className} style={{ bottom: `${100 - lower}%`, height: `${lower - upper}%` }} />
    );
  };
  const show = (value: number | undefined) => formatFigure(figure, value, currency, 'short');
  const startOf = (bucket?: Bucket) => bucket && formatBucket(by, { from: bucket.from, to: bucket.from });
  const bucket = pointed === undefined ? undefined : current.buckets[pointed];
  return (
    <div className="trend" aria-hidden>
      <div className="trend-labels">{top > 0 && show(top)}</div>
      <div className="trend-area" onPointerLeave={() => setPointed(undefined)}>
        {current.buckets.map((one, n) => (
          <Link key={one.from} to={figure.listOf(one)} tabIndex={-1} onPointerEnter={() => setPointed(n)}>
            {bar('trend-before', earlier[n])}
            {bar('trend-current', values[n])}
          </Link>
        ))}
        <hr style={{ top: `${depthOf(0)}%` }} />
      </div>
      <div className="trend-labels">
        {bucket ? (
          <>
            <strong>
              {formatBucket(by, bucket)}
              {colon()} {show(figure.valueOf(bucket))}
            </strong>
            <span>{t.before({ value: show(earlier[pointed!]) })}</span>
          </>
        ) : (
          <>
            <span>{startOf(current.buckets[0])}</span>
            <span>{startOf(current.buckets.at(-1))}</span>
          </>
        )}
      </div>
    </div>
  );
}

export function PlotTable({ figure, overview: { by, currency, current, before } }: FigureProps) {
  const t = useToolTexts().overview;
  const [isOpen, setOpen] = useState(false);
  const name = t.figures[figure.name];
  const link = (bucket: Bucket) => (
    <Link to={figure.listOf(bucket)}>{formatFigure(figure, figure.valueOf(bucket), currency)}</Link>
  );
  return (
    <details className="trend-table" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {t.table}
        <span className="hidden">: {name}</span>
      </summary>
      {isOpen && (
        <table aria-label={name}>
          <thead>
            <tr>
              <th scope="col">{t.buckets[by]}</th>
              <th scope="col">{t.thisPeriod}</th>
              <th scope="col">{t.periodBefore}</th>
            </tr>
          </thead>
          <tbody>
            {current.buckets.map((one, n) => (
              <tr key={one.from}>
                <th scope="row">{formatBucket(by, one)}</th>
                <td>{link(one)}</td>
                <td>{link(before.buckets[n]!)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </details>
  );
}
