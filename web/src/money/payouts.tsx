/** A seller's balance, payout account, payouts and earnings. */
import './payouts.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';

import { collectsTaxData, OwnTaxRequest } from '../accounting/tax_record';
import { api, bodyOf } from '../api/client';
import { orderQuery } from '../api/queries';
import type { components } from '../api/schema';
import { useStorefront } from '../market/storefront';
import { formatDate, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Icon } from '../ui/icons';
import { MenuLink } from '../ui/menu_link';
import { BackLink, Load, Loading, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { Credit } from './credit';
import { Outlook } from './outlook';
import { PayoutAccount, payoutTermsQuery } from './payout_account';

type Schemas = components['schemas'];

export default function Payouts() {
  const t = useToolTexts();
  const [address] = useSearchParams();
  const { duties } = useStorefront();
  const showsEarnings = address.get('list') === 'earnings';
  return (
    <Page title={t.payouts.title} width="medium" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <OwnTaxRequest />
      <Outlook />
      <Balance />
      <Credit />
      <PayoutAccount />
      <ul className="menu payout-links">
        <MenuLink to="/sell/statement" name={t.accounting.statement.title} />
        {duties.invoices.on && <MenuLink to="/account/invoices" name={t.accounting.invoices.title} />}
        {collectsTaxData(duties) && <MenuLink to="/sell/tax" name={t.taxRequest.menu} />}
      </ul>
      <nav className="tabs" aria-label={t.payouts.title}>
        <Link to="/sell/payouts" aria-current={showsEarnings ? undefined : 'page'}>
          {t.payouts.payouts}
        </Link>
        <Link to="/sell/payouts?list=earnings" aria-current={showsEarnings ? 'page' : undefined}>
          {t.payouts.earnings}
        </Link>
      </nav>
      {showsEarnings ? <EarningList /> : <PayoutList />}
    </Page>
  );
}

function Balance() {
  const t = useToolTexts().payouts;
  const query = useQuery({
    queryKey: ['money', 'balance'],
    queryFn: () => bodyOf(api.GET('/v1/me/seller/balance')),
    staleTime: 0,
  });
  return (
    <Load query={query} ghost={<Loading count={1} />}>
      {({ balances, waits_for_debt }) =>
        balances.map(({ minimum_payout, ...amounts }) => {
          const { amount, currency } = amounts.available;
          const isTooSmall = minimum_payout && amount < minimum_payout.amount;
          return (
            <section key={currency} className="balance" aria-label={t.balanceIn({ currency })}>
              <dl>
                {(['available', 'pending', 'frozen'] as const).map((part) => (
                  <div key={part}>
                    <dt className="quiet">{t.earningStatuses[part]}</dt>
                    <dd>{formatMoney(amounts[part])}</dd>
                  </div>
                ))}
              </dl>
              {amount < 0 && <p>{t.negative}</p>}
              {amount > 0 && isTooSmall && <p>{t.minimum({ amount: formatMoney(minimum_payout) })}</p>}
              {amount > 0 && waits_for_debt && <p>{t.waitsForDebt}</p>}
              {amounts.pending.amount > 0 && <PendingHint />}
              {amounts.frozen.amount > 0 && <p className="quiet">{t.frozenHint}</p>}
            </section>
          );
        })
      }
    </Load>
  );
}

const DAY_MS = 86_400_000;

function PendingHint() {
  const t = useToolTexts().payouts;
  const terms = useQuery(payoutTermsQuery).data;
  if (!terms) return null;
  const first = terms.first_sales;
  return (
    <p className="quiet">
      {terms.holds_until_completed ? t.returnPeriodHint : t.pendingHint}
      {terms.hold_ms > 0 && ` ${t.holdHint({ days: Math.ceil(terms.hold_ms / DAY_MS) })}`}
      {first && ` ${t.firstSalesHint({ count: first.count, days: Math.ceil(first.hold_ms / DAY_MS) })}`}
    </p>
  );
}

function PayoutList() {
  const t = useToolTexts().payouts;
  const query = usePages(['money', 'payouts'], (cursor) =>
    bodyOf(api.GET('/v1/me/seller/payouts', { params: { query: { cursor } } })),
  );
  return (
    <Rows query={query} none={t.noPayouts}>
      {(payout) => <PayoutRow key={payout.id} payout={payout} />}
    </Rows>
  );
}

function PayoutRow({ payout }: { payout: Schemas['payout_view'] }) {
  const t = useToolTexts().payouts;
  const [isOpen, setOpen] = useState(false);
  const { sent, amount } = payout;
  const isChanged = sent && (sent.currency !== amount.currency || sent.amount !== amount.amount);
  return (
    <li>
      <details className="payout" onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary className="row">
          <span className="row-text">
            <strong>{t.payoutStatuses[payout.status]}</strong>
            <span className="quiet">
              {formatDate(payout.created_at)}
              {isChanged && ` · ${t.sent({ amount: formatMoney(sent) })}`}
              {payout.waits_until && ` · ${t.waiting}`}
              {payout.arrival_date && ` · ${t.arrival({ date: formatDate(payout.arrival_date) })}`}
              {payout.carried_to && ` · ${t.carried}`}
            </span>
          </span>
          <strong>{formatMoney(amount)}</strong>
          <Icon name="down" />
        </summary>
        {isOpen && <PayoutItems id={payout.id} />}
      </details>
    </li>
  );
}

function PayoutItems({ id }: { id: string }) {
  const t = useToolTexts().payouts;
  const query = usePages(['money', id], (cursor) =>
    bodyOf(api.GET('/v1/payouts/{id}/items', { params: { path: { id }, query: { cursor } } })),
  );
  return (
    <Rows query={query}>
      {({ source_id, amount }, index) => (
        <li key={index} className="row">
          <span className="row-text">
            {source_id.startsWith('ord_') ? (
              <Link to={`/orders/${source_id}`}>
                <OrderTitle id={source_id} />
              </Link>
            ) : source_id.startsWith('ext_') ? (
              <Link to={`/sell/extras/${source_id}`}>{t.extra}</Link>
            ) : source_id.startsWith('bal_') ? (
              t[amount.amount > 0 ? 'writtenOff' : 'advertising']
            ) : (
              t[source_id.startsWith('shp_') ? 'postage' : 'earlierPayout']
            )}
          </span>
          {formatMoney(amount)}
        </li>
      )}
    </Rows>
  );
}

function EarningList() {
  const t = useToolTexts().payouts;
  const query = usePages(['money', 'earnings'], (cursor) =>
    bodyOf(api.GET('/v1/me/seller/earnings', { params: { query: { cursor } } })),
  );
  return (
    <Rows query={query} none={t.noEarnings}>
      {(earning) => (
        <li key={earning.id}>
          <Link className="row" to={`/orders/${earning.order_id}`}>
            <span className="row-text">
              <strong>
                <OrderTitle id={earning.order_id} />
              </strong>
              <span className="quiet">
                {t.earningStatuses[earning.status]} · {formatDate(earning.created_at)} ·{' '}
                {t.commission({ amount: formatMoney(earning.commission) })}
                {earning.status === 'pending' &&
                  earning.available_at &&
                  ` · ${t.availableOn({ date: formatDate(earning.available_at) })}`}
              </span>
            </span>
            <strong>{formatMoney(earning.amount)}</strong>
          </Link>
        </li>
      )}
    </Rows>
  );
}

function OrderTitle({ id }: { id: string }) {
  const t = useToolTexts();
  const [first, ...others] = useQuery(orderQuery(id)).data?.lines ?? [];
  return `${first?.title ?? t.payouts.sale}${others.length > 0 ? ` ${t.orders.andMore({ count: others.length })}` : ''}`;
}
