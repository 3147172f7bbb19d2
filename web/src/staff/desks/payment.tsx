/** One payment for support: its people and orders, and each of its problems with the buttons that end it. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { queryClient } from '../../api/queries';
import type { components } from '../../api/schema';
import { SendEvidence } from '../../money/send_evidence';
import { formatDeadline, formatMoney } from '../../texts/format';
import type { ToolTexts } from '../../texts/keys';
import { useToolTexts } from '../../texts/tool_texts';
import { Fact, formatMoment } from '../../trade/order_facts';
import { ActionButton } from '../../ui/action_button';
import { Load } from '../../ui/page';
import { useHasRole } from '../../ui/staff_roles';
import { MoneyActions } from './money_actions';
import { actionsOf } from './order_actions';
import { staffOrderQuery, staffPaymentQuery, watched } from './queries';
import { Subject } from './subject';
import { TaskPage } from './task_page';

type Shown = components['schemas']['payment_staff_view'];
type Payment = Shown['payment'];

const reload = () => queryClient.invalidateQueries({ queryKey: ['desk'] });

export default function StaffPayment() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({ ...staffPaymentQuery(id), ...watched });
  return (
    <TaskPage title={t.desks.kinds.pay}>
      <Load query={query}>{(shown) => <Details key={id} {...shown} />}</Load>
    </TaskPage>
  );
}

function Details({ payment, buyer, lost_sales, stops_buyer_until }: Shown) {
  const t = useToolTexts();
  const isLost = payment.attention.includes('order_lost');
  const isWarned = payment.attention.includes('fraud_warning');
  const orders = payment.orders.filter(({ order_id }) => lost_sales.every((lost) => lost.order_id !== order_id));
  return (
    <>
      {payment.attention.length === 0 && !stops_buyer_until && <p role="status">{t.books.noProblem}</p>}
      {(isWarned || stops_buyer_until) && <FraudWarning id={payment.id} isOpen={isWarned} until={stops_buyer_until} />}
      {payment.chargebacks.map((one) => (
        <Chargeback key={one.provider_ref} payment={payment} {...one} />
      ))}
      {payment.refunds.map((one) => (
        <Refund key={one.id} {...one} />
      ))}
      {isLost && <LostOrders id={payment.id} sales={lost_sales} />}
      {orders.map(({ order_id }) => (
        <PaidOrder key={order_id} id={order_id} />
      ))}
      <dl className="summary totals">
        <Fact name={t.lists.amount}>{formatMoney(payment.amount)}</Fact>
        <Fact name={t.desks.sides.buyer}>{buyer && <Subject id={buyer.id} />}</Fact>
        <Fact name={t.lists.created}>{formatMoment(payment.created_at)}</Fact>
        <Fact name={t.books.reference}>{payment.provider_ref}</Fact>
      </dl>
    </>
  );
}

/** After a refund or a chargeback the warning is no longer open, but it stops the buyer's purchases `until` then. */
function FraudWarning({ id, isOpen, until }: { id: string; isOpen: boolean; until?: string | null }) {
  const { books: t, toDo } = useToolTexts();
  const dismiss = () =>
    bodyOf(api.POST('/v1/admin/payments/{id}/dismiss-warning', { params: { path: { id } }, body: {} })).then(reload);
  return (
    <section className="next-step">
      <h2>{toDo.kinds.fraud_warning({ count: 1 })}</h2>
      {isOpen && <p>{t.reasons.fraud_warning}</p>}
      {until && <p>{t.buyerStopped({ time: formatMoment(until) })}</p>}
      {useHasRole()('administrator') ? (
        <div className="buttons">
          <ActionButton action={dismiss}>{t.dismiss}</ActionButton>
        </div>
      ) : (
        <p className="quiet">{t.onlyOwnerDismisses}</p>
      )}
    </section>
  );
}

function Chargeback({ payment, status, ...one }: Payment['chargebacks'][number] & { payment: Payment }) {
  const { books: t, toDo } = useToolTexts();
  const kind = status.startsWith('warning') ? 'inquiry' : 'chargeback';
  const isOpen = status.endsWith('needs_response');
  if (!isOpen && !status.endsWith('under_review')) return null;
  return (
    <section className="next-step">
      <h2>
        {toDo.kinds[kind]({ count: 1 })} · {formatMoney(one.amount)}
      </h2>
      <p role="status">{isOpen ? t.reasons[kind] : t.underReview}</p>
      {isOpen && one.respond_by && <strong>{t.respondBy({ time: formatDeadline(one.respond_by) })}</strong>}
      {isOpen && payment.orders.length > 0 && (
        <SendEvidence paymentId={payment.id} reference={one.provider_ref} onSent={reload} />
      )}
    </section>
  );
}

function describe(t: ToolTexts, operation: keyof ToolTexts['books']['hints']) {
  return { name: t.approvals.operations[operation], hint: t.books.hints[operation] };
}

function Refund({ id, payment_id, status, amount, waits_for_funds }: Payment['refunds'][number]) {
  const t = useToolTexts();
  if (!waits_for_funds && status !== 'failed' && status !== 'reversed') return null;
  const read = () => ({ refund_id: id });
  return (
    <section className="next-step">
      <h2>
        {t.toDo.kinds[waits_for_funds ? 'unfunded_refund' : 'failed_refund']({ count: 1 })} · {formatMoney(amount)}
      </h2>
      <p>{t.books.reasons[waits_for_funds ? 'refund_waits_for_funds' : 'refund_failed']}</p>
      {!waits_for_funds && (
        <MoneyActions
          subject={payment_id}
          actions={{
            retry_refund: { ...describe(t, 'retry_refund'), read },
            mark_refund_paid: { ...describe(t, 'mark_refund_paid'), read },
          }}
        />
      )}
    </section>
  );
}

function LostOrders({ id, sales }: { id: string; sales: Shown['lost_sales'] }) {
  const t = useToolTexts();
  return (
    <section className="next-step">
      <h2>{t.toDo.kinds.lost_order({ count: 1 })}</h2>
      <p>{t.books.reasons.order_lost}</p>
      {sales.map(({ order_id, seller, earning }) => (
        <p key={order_id}>
          {t.desks.sides.seller} <Subject id={seller.id} /> · {t.desks.order.earning} {formatMoney(earning)}
        </p>
      ))}
      <MoneyActions
        subject={id}
        actions={{
          refund_lost_order: describe(t, 'refund_lost_order'),
          keep_lost_order: describe(t, 'keep_lost_order'),
        }}
      />
    </section>
  );
}

function PaidOrder({ id }: { id: string }) {
  const t = useToolTexts();
  const order = useQuery({ ...staffOrderQuery(id), ...watched }).data;
  if (!order) return null;
  return (
    <section className="next-step">
      <h2>
        <Subject id={id} />
      </h2>
      <dl className="totals">
        <Fact name={t.orders.items}>{order.lines.map(({ title }) => title).join(', ')}</Fact>
        <Fact name={t.desks.sides.seller}>
          <Subject id={order.seller_id} />
        </Fact>
        <Fact name={t.lists.status}>{t.orders.statuses[order.status]}</Fact>
      </dl>
      <MoneyActions subject={id} actions={actionsOf(t, order)} />
    </section>
  );
}
