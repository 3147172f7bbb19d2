/** The payments that need attention and, for the owner, the latest comparison with the payment provider. */
import './staff_money.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { MoneyActions } from '../staff/desks/money_actions';
import { Subject } from '../staff/desks/subject';
import { formatDeadline, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment } from '../ui/access';
import { ActionButton } from '../ui/action_button';
import { Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';
import { useHasRole } from '../ui/staff_roles';

type Schemas = components['schemas'];

export default function StaffMoney() {
  const { books: t, staff } = useToolTexts();
  const isOwner = useHasRole()('administrator');
  const payments = usePages(['payments needing attention'], (cursor) =>
    bodyOf(api.GET('/v1/admin/payments', { params: { query: { cursor } } })),
  );
  return (
    <StaffPage title={staff.money}>
      <section className="books">
        <h2>{t.attention}</h2>
        <Rows query={payments} none={t.noAttention}>
          {(one) => <Payment key={one.id} {...one} />}
        </Rows>
      </section>
      {isOwner && <Books />}
    </StaffPage>
  );
}

function Payment({ id, amount, attention, chargebacks, orders }: Schemas['payment_view']) {
  const t = useToolTexts().books;
  const unanswered = chargebacks.filter(({ status }) => status.endsWith('needs_response'));
  const [deadline] = unanswered.flatMap(({ respond_by }) => respond_by ?? []).sort();
  const isReviewed = !unanswered[0] && chargebacks.some(({ status }) => status.endsWith('under_review'));
  return (
    <li className="row">
      <span className="row-text">
        <strong>{formatMoney(amount)}</strong>
        {attention.map((reason) => (
          <span key={reason}>{t.reasons[reason]}</span>
        ))}
        {isReviewed && <span role="status">{t.underReview}</span>}
        {deadline && <strong className="deadline">{t.respondBy({ time: formatDeadline(deadline) })}</strong>}
        {orders.map(({ order_id }) => (
          <span key={order_id}>
            <Subject id={order_id} />
          </span>
        ))}
      </span>
      <Link className="button" to={`/staff/payments/${id}`}>
        {t.openPayment}
      </Link>
    </li>
  );
}

function Books() {
  const t = useToolTexts().books;
  const query = useQuery({ queryKey: ['books'], queryFn: () => bodyOf(api.GET('/v1/admin/books')), staleTime: 0 });
  const compare = () => bodyOf(api.POST('/v1/admin/books/compare', { body: {} })).then(() => query.refetch());
  return (
    <section className="books">
      <h2>{t.title}</h2>
      <Load query={query}>
        {({ compared_at, failure, difference_count, currencies, differences }) => (
          <>
            {failure && <ProblemNote>{t.failure({ reason: failure })}</ProblemNote>}
            {difference_count > 0 && <ProblemNote>{t.differences({ count: difference_count })}</ProblemNote>}
            <p className="quiet">{compared_at ? t.comparedAt({ time: formatMoment(compared_at) }) : t.notCompared}</p>
            {differences.map((one) => (
              <Difference key={`${one.source_id} ${one.currency}`} {...one} />
            ))}
            {currencies.map((one) => (
              <Sums key={one.currency} sums={one} />
            ))}
            <div className="buttons">
              <ActionButton action={compare}>{t.compare}</ActionButton>
            </div>
          </>
        )}
      </Load>
    </section>
  );
}

const sumNames = ['balance', 'pending', 'owed', 'income', 'provider_fees', 'withdrawn', 'seller_debts'] as const;

function Sums({ sums }: { sums: Schemas['books_currency_view'] }) {
  const t = useToolTexts().books.sums;
  const unlessZero = (['postage', 'carrier_charges', 'unlisted'] as const).filter((name) => sums[name]);
  const names = [...sumNames, ...unlessZero, 'withdrawable' as const];
  return (
    <dl className="summary totals">
      {names.map((name) => (
        <div key={name} className={name === 'withdrawable' ? 'total' : undefined}>
          <dt>{t[name]}</dt>
          <dd>{formatMoney({ amount: sums[name], currency: sums.currency })}</dd>
        </div>
      ))}
    </dl>
  );
}

function Difference({ source_id, currency, statement, ledger, transactions }: Schemas['books_difference']) {
  const { books: t, approvals } = useToolTexts();
  const inCurrency = (amount: number) => formatMoney({ amount, currency });
  const accept_difference = {
    name: approvals.operations.accept_difference,
    hint: t.hints.accept_difference,
    read: () => ({ difference: { source_id, currency, amount: statement - ledger } }),
  };
  return (
    <details open>
      <summary>
        {t.difference({ statement: inCurrency(statement), ledger: inCurrency(ledger) })}{' '}
        <span className="quiet">{source_id ? <Subject id={source_id} /> : t.foreign}</span>
      </summary>
      <ul className="rows">
        {transactions.map(({ side, name, amount, at }, index) => (
          <li key={index} className="row">
            <span className="row-text">
              <span>
                {t.sides[side]}: {name}
              </span>
              <span className="quiet">{formatMoment(at)}</span>
            </span>
            <strong>{inCurrency(amount)}</strong>
          </li>
        ))}
      </ul>
      <MoneyActions subject="books" actions={{ accept_difference }} />
    </details>
  );
}
