/** A seller's balance, payout account, payouts and earnings. */
import './payouts.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { orderQuery, queryClient } from '../api/queries';
import type { components } from '../api/schema';
import { formatDate, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { BackLink, Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';

type Schemas = components['schemas'];

export default function Payouts() {
  const t = useToolTexts();
  const [address] = useSearchParams();
  const showsEarnings = address.get('list') === 'earnings';
  return (
    <Page title={t.payouts.title} width="medium" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <Balance />
      {address.get('onboarding') === 'sandbox' ? <SandboxOnboarding /> : <PayoutAccount />}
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
      {({ balances, next_payout_at }) =>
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
              {!isTooSmall && next_payout_at && <p>{t.next({ date: formatDate(next_payout_at) })}</p>}
              {amounts.pending.amount > 0 && <p className="quiet">{t.pendingHint}</p>}
              {amounts.frozen.amount > 0 && <p className="quiet">{t.frozenHint}</p>}
            </section>
          );
        })
      }
    </Load>
  );
}

function PayoutAccount() {
  const t = useToolTexts().payouts;
  const navigate = useNavigate();
  const query = useQuery({
    queryKey: ['money', 'account'],
    queryFn: () => bodyOf(api.GET('/v1/me/seller/payout-account')),
    staleTime: 0,
  });
  const onboard = useAction(async () => {
    await bodyOf(api.POST('/v1/me/seller', { body: {} }));
    const { url } = (await bodyOf(api.POST('/v1/me/seller/payout-account', { body: {} }))).onboarding!;
    if (url.startsWith('/')) navigate(url);
    else location.assign(url);
  });
  return (
    <Load query={query} ghost={<Loading count={1} />}>
      {({ status, requirements, allowed_actions }) => (
        <section className="payout-account">
          <h2>{t.account}</h2>
          <p role="status">{requirements.includes('other_bank_account') ? t.otherBank : t.accountStatuses[status]}</p>
          {allowed_actions.includes('onboard') && (
            <Button
              kind={status === 'active' ? 'secondary' : 'primary'}
              isPending={onboard.isPending}
              onPress={() => onboard.run()}
            >
              {status === 'active' ? t.changeAccount : t.setUp}
            </Button>
          )}
          <ProblemNote error={onboard.error} />
        </section>
      )}
    </Load>
  );
}

const testBanks = ['pays', 'delays', 'fails', 'returns'] as const;

/** Takes the place of the provider's onboarding form in the sandbox. */
function SandboxOnboarding() {
  const t = useToolTexts().payouts;
  const navigate = useNavigate();
  const choose = useAction(async (behaviour: (typeof testBanks)[number]) => {
    await bodyOf(api.PUT('/v1/sandbox/bank', { body: { behaviour } }));
    navigate('/sell/payouts', { replace: true });
    await queryClient.invalidateQueries({ queryKey: ['money'] });
  });
  return (
    <section className="payout-account">
      <h2>{t.testBank}</h2>
      <p>{t.testBankHint}</p>
      <div className="buttons">
        {testBanks.map((one) => (
          <Button
            key={one}
            kind={one === 'pays' ? 'primary' : 'secondary'}
            autoFocus={one === 'pays'}
            isPending={choose.isPending && choose.input === one}
            onPress={() => choose.run(one)}
          >
            {t.testBanks[one]}
          </Button>
        ))}
      </div>
      <ProblemNote error={choose.error} />
    </section>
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
  return (
    <li>
      <details className="payout" onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary className="row">
          <span className="row-text">
            <strong>{t.payoutStatuses[payout.status]}</strong>
            <span className="quiet">
              {formatDate(payout.created_at)}
              {payout.arrival_date && ` · ${t.arrival({ date: formatDate(payout.arrival_date) })}`}
              {payout.carried_to && ` · ${t.carried}`}
            </span>
          </span>
          <strong>{formatMoney(payout.amount)}</strong>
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
            ) : source_id.startsWith('bal_') ? (
              t.advertising
            ) : (
              t.earlierPayout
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
