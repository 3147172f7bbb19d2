/** One payout for support, who resolve a failed one here. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { formatMoney } from '../../texts/format';
import { textOf } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { Fact, formatMoment } from '../../trade/order_facts';
import { Load } from '../../ui/page';
import { MoneyActions } from './money_actions';
import { watched } from './queries';
import { Subject } from './subject';
import { TaskPage } from './task_page';

export default function StaffPayout() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({
    queryKey: ['desk', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/payouts/{id}', { params: { path: { id } } })),
    ...watched,
  });
  const actions = (['retry_payout', 'mark_payout_paid', 'cancel_payout'] as const).map(
    (one) => [one, { name: t.approvals.operations[one], hint: t.desks.payoutHints[one] }] as const,
  );
  return (
    <TaskPage title={t.desks.kinds.pout}>
      <Load query={query}>
        {({ status, amount, seller_id, created_at, failure }) => (
          <>
            <dl className="summary totals">
              <Fact name={t.lists.amount}>{formatMoney(amount)}</Fact>
              <Fact name={t.lists.seller}>
                <Subject id={seller_id} />
              </Fact>
              <Fact name={t.lists.created}>{formatMoment(created_at)}</Fact>
            </dl>
            <section className="next-step">
              <h2>{textOf(t.lists.payoutStatuses, status)}</h2>
              {failure && <code>{failure}</code>}
              {(status === 'pending' || status === 'processing') && <p>{t.desks.payoutWaits}</p>}
              {status === 'failed' && <MoneyActions subject={id} actions={Object.fromEntries(actions)} />}
            </section>
          </>
        )}
      </Load>
    </TaskPage>
  );
}
