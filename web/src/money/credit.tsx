/** A person's used credit. It shows nothing if the limit is lifted, or while none is used. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import { formatDate, formatMoney } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';

const day = (time: string) => formatDate(time, { dateStyle: 'medium' });

/** With `personId`, it is the view of support. */
export function Credit({ personId: id }: { personId?: string }) {
  const t = useTexts().credit;
  const { data } = useQuery({
    queryKey: ['credit', id],
    queryFn: () =>
      id
        ? bodyOf(api.GET('/v1/admin/users/{id}/credit', { params: { path: { id } } }))
        : bodyOf(api.GET('/v1/me/credit')),
    staleTime: 0,
  });
  const warnings = data?.warned_payment_ids?.map((payment) => (
    <p key={payment}>
      <Link to={`/staff/payments/${payment}`}>{t.warnedPayment}</Link>
    </p>
  ));
  if (!data || data.limit === null || data.advances + data.costs + data.debits.length === 0) return warnings;
  const money = (amount: number, currency = data.currency) => formatMoney({ amount, currency });
  const limit = money(data.limit ?? 0);
  const debits = data.debits.map((one) => ({ ...one, purpose: 'debit' }));
  const rowsOf = (uses: { purpose: string; amount: number; counts_until: string }[], currency: string) =>
    uses.length > 0 && (
      <dl className="totals">
        {uses.map(({ purpose, amount, counts_until }, index) => (
          <div key={index}>
            <dt>{t.until({ name: textOf(t.purposes, purpose) ?? purpose, date: day(counts_until) })}</dt>
            <dd>{money(amount, currency)}</dd>
          </div>
        ))}
      </dl>
    );
  async function forgive(person: string) {
    await bodyOf(api.DELETE('/v1/admin/users/{id}/credit/costs', { params: { path: { id: person } } }));
    await reload('credit');
  }
  return (
    <section className="stacked" aria-label={t.title}>
      <h2>{t.title}</h2>
      <p>{t.advances({ used: money(data.advances), limit })}</p>
      <p>{t.costs({ used: money(data.costs), limit })}</p>
      {rowsOf(data.counted_costs, data.currency)}
      {data.debits.length > 0 && <p>{t.debits}</p>}
      {rowsOf(debits, data.debit_currency)}
      {warnings}
      {data.no_debit_until && <p>{t.noDebit({ date: day(data.no_debit_until) })}</p>}
      {data.no_purchase_until && <p>{t.noPurchase({ date: day(data.no_purchase_until) })}</p>}
      {data.costs > 0 &&
        (id ? <ActionButton action={() => forgive(id)}>{t.forgive}</ActionButton> : <Link to="/support">{t.ask}</Link>)}
    </section>
  );
}
