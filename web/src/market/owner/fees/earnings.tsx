/** Sets what the draft's rules would have earned on the orders of the last 90 days beside what was earned. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';

import { api, bodyOf, Problem } from '../../../api/client';
import { formatMoney } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Load, Loading } from '../../../ui/page';
import { useAfterPause } from '../../../ui/typing_pause';
import { useDraft } from '../draft';
import { Panel } from '../owner_page';
import type { FeeRule } from '../settings';

const loadEarnings = (fees: FeeRule[], signal: AbortSignal) =>
  bodyOf(api.POST('/v1/admin/market/fee-preview', { body: { fees }, signal }));

type InCurrency = Awaited<ReturnType<typeof loadEarnings>>['data'][number];

export function Earnings() {
  const t = useOwnerTexts().editors.earnings;
  const { fees } = useDraft().draft;
  const asked = useAfterPause(fees);
  const query = useQuery({
    queryKey: ['fee preview', asked],
    queryFn: ({ signal }) => loadEarnings(asked, signal),
    placeholderData: keepPreviousData,
  });
  if (query.error instanceof Problem && query.error.status === 422) return <Panel title={t.title} hint={t.mistake} />;
  return (
    <Panel title={t.title} hint={query.data?.orders === 0 ? t.noOrders : t.hint}>
      <Load query={query} ghost={<Loading count={1} />}>
        {({ data, orders, is_complete }) =>
          orders > 0 && (
            <div className="fee-earnings" aria-busy={asked !== fees || query.isPlaceholderData}>
              {data.map((one) => (
                <Comparison key={one.currency} {...one} />
              ))}
              {!is_complete && <p className="quiet">{t.incomplete({ count: orders })}</p>}
            </div>
          )
        }
      </Load>
    </Panel>
  );
}

function Comparison({ currency, orders, sales, earned, would_earn }: InCurrency) {
  const t = useOwnerTexts().editors.earnings;
  const format = (amount: number) => formatMoney({ amount, currency });
  const before = earned.seller_fees + earned.buyer_fees;
  const after = would_earn.seller_fees + would_earn.buyer_fees;
  const row = (name: string, past: number, possible: number) => (
    <tr>
      <th scope="row">{name}</th>
      <td>{format(past)}</td>
      <td>{format(possible)}</td>
    </tr>
  );
  const difference = { amount: format(Math.abs(after - before)) };
  return (
    <div>
      <table>
        <caption>{t.orders({ count: orders, sales: format(sales) })}</caption>
        <thead>
          <tr>
            <th scope="col">{t.fees}</th>
            <th scope="col">{t.earned}</th>
            <th scope="col">{t.wouldEarn}</th>
          </tr>
        </thead>
        <tbody>
          {row(t.sellers, earned.seller_fees, would_earn.seller_fees)}
          {row(t.buyers, earned.buyer_fees, would_earn.buyer_fees)}
        </tbody>
        <tfoot>{row(t.total, before, after)}</tfoot>
      </table>
      <p className="fee-verdict" data-gain={after > before || undefined}>
        {after === before ? t.same : t[after > before ? 'more' : 'less'](difference)}
      </p>
    </div>
  );
}
