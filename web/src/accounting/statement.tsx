/** A seller's statement of one month, for the seller or staff. */
import { useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { personQuery, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { csvSeparator, DownloadLink } from '../office/download';
import { Table } from '../office/table';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { Fact, orderNumber } from '../trade/order_facts';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { BackLink, Load, Page } from '../ui/page';
import { dayInMonth, formatDay, formatMonth, isMonth, Named } from './invoice_parts';

type Part = components['schemas']['currency_statement'];
type Total = Part['totals'][number];

export default function Statement() {
  const { orders } = useTexts();
  const { accounting: t, payouts, staff } = useToolTexts();
  const { id } = useParams();
  const [address] = useSearchParams();
  const current = new Date().toISOString().slice(0, 7);
  const wanted = address.get('month') ?? '';
  const month = isMonth(wanted) ? wanted : current;
  const query = useQuery({
    queryKey: ['statement', id, month],
    queryFn: () =>
      id
        ? bodyOf(api.GET('/v1/admin/users/{id}/statement', { params: { path: { id }, query: { month } } }))
        : bodyOf(api.GET('/v1/me/seller/statement', { params: { query: { month } } })),
    staleTime: 0,
  });
  const me = useMe();
  const other = useQuery({ ...personQuery(id ?? ''), enabled: !!id, retry: false }).data;
  const name = (id ? other : me)?.display_name;
  const file = `/v1/${id ? `admin/users/${id}` : 'me/seller'}/statement.csv?month=${month}`;
  const step = (months: number, label: string) => (
    <Link className="button round" to={`?month=${dayInMonth(month, months).slice(0, 7)}`} aria-label={label} replace>
      <Icon name={months < 0 ? 'back' : 'forward'} />
    </Link>
  );
  return (
    <Page
      title={t.statement.title}
      width="medium"
      above={
        id ? (
          <BackLink to={`/staff/people/${id}`} name={name ?? staff.people} />
        ) : (
          <BackLink to="/sell/payouts" name={payouts.title} />
        )
      }
    >
      <div className="accounting">
        <div className="month-steps">
          <h2>{formatMonth(month)}</h2>
          {step(-1, t.statement.previous)}
          {month < current && step(1, t.statement.next)}
        </div>
        <Load query={query}>
          {({ currencies, is_final }) => (
            <>
              <p className="quiet">
                {name && `${name} · `}
                {is_final ? t.statement.explanation : t.statement.open}
              </p>
              {currencies.length === 0 && <p>{t.statement.none}</p>}
              {currencies.map((part) => (
                <InCurrency key={part.opening_balance.currency} part={part} isForStaff={!!id} />
              ))}
              {currencies.length > 0 && (
                <div className="buttons">
                  <DownloadLink href={`${file}&separator=${csvSeparator()}`}>{t.csv}</DownloadLink>
                  <Button onPress={() => print()}>{orders.print}</Button>
                </div>
              )}
            </>
          )}
        </Load>
      </div>
    </Page>
  );
}

function InCurrency({ part, isForStaff }: { part: Part; isForStaff: boolean }) {
  const t = useToolTexts().accounting;
  const { currency } = part.opening_balance;
  const commission = part.totals.reduce((sum, one) => sum + one.commission.amount, 0);
  const isPayout = ({ kind }: Total) => kind.startsWith('payout');
  const total = (one: Total) => (
    <Fact key={one.kind} name={`${one.count} × ${t.movements[one.kind]}`}>
      {formatMoney({ amount: one.amount.amount + one.commission.amount, currency })}
    </Fact>
  );
  const subject = ({ kind, subject_id }: Part['movements'][number]) =>
    subject_id.startsWith('ord_') ? (
      <Link to={`${isForStaff ? '/staff' : ''}/orders/${subject_id}`}>
        {t.movements[kind]} {orderNumber(subject_id)}
      </Link>
    ) : (
      <strong>{t.movements[kind]}</strong>
    );
  return (
    <section aria-label={currency}>
      <dl className="summary totals">
        <Fact name={t.statement.opening}>{formatMoney(part.opening_balance)}</Fact>
        {part.totals.filter((one) => !isPayout(one)).map(total)}
        <Fact name={t.fees.commission}>{commission !== 0 && formatMoney({ amount: -commission, currency })}</Fact>
        {part.totals.filter(isPayout).map(total)}
        <Fact name={t.statement.closing} isTotal>
          {formatMoney(part.closing_balance)}
        </Fact>
      </dl>
      {part.movements.length > 0 && (
        <Table
          label={t.statement.movement}
          items={part.movements.map((one, place) => ({ ...one, place }))}
          keyOf={(one) => one.place}
          columns={[
            { name: t.statement.date, cell: (one) => formatDay(one.posted_at) },
            { name: t.statement.movement, kind: 'main', cell: subject },
            {
              name: t.fees.commission,
              kind: 'number',
              cell: ({ commission: { amount } }) =>
                amount !== 0 && <Named name={t.fees.commission} amount={{ amount: -amount, currency }} />,
            },
            { name: t.statement.amount, kind: 'side', cell: (one) => formatMoney(one.amount) },
            {
              name: t.statement.balance,
              kind: 'number',
              cell: (one) => <Named name={t.statement.balance} amount={one.balance} />,
            },
          ]}
        />
      )}
      {part.has_more && <p>{t.statement.more({ count: part.movements.length })}</p>}
    </section>
  );
}
