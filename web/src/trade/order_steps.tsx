/** The next actions of an order's buyer or seller. */
import { Link } from 'react-router-dom';

import { api, keyed, Problem } from '../api/client';
import type { Dispute, Order } from '../api/types';
import { formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { Field } from '../ui/forms/form';
import { amountOf, NextStep, OneOf, type Step } from '../ui/next_step';
import { formatMoment } from './order_facts';

export function OrderSteps({ order, role }: { order: Order; role: 'buyer' | 'seller' }) {
  const t = useTexts();
  const { pickup_code, pickup_tries_left } = order.fulfilment;
  const [timer] = order.timers;
  const pickup = pickup_tries_left === 0 ? 'locked' : 'pickup';
  const advice: Record<string, string> = t.orders.advice[role];
  const outcomes: Record<string, string> = t.orders.atDeadline;
  return (
    <NextStep
      status={t.orders.statuses[order.status]}
      deadline={timer && `${outcomes[timer.type]} ${formatMoment(timer.due_at)}`}
      steps={stepsOf(t, order)}
      allowed={order.allowed_actions}
    >
      <p>{advice[pickup_tries_left === null ? order.status : pickup] ?? t.orders.nothingToDo}</p>
      {pickup_code && pickup_tries_left !== 0 && <strong className="pickup-code">{pickup_code}</strong>}
      {order.dispute_id && (
        <Link
          className={order.status === 'disputed' ? 'button primary' : undefined}
          to={`/disputes/${order.dispute_id}`}
        >
          {t.disputes.see}
        </Link>
      )}
    </NextStep>
  );
}

function stepsOf(t: Texts, order: Order): Record<string, Step> {
  const texts = t.orders.steps;
  const params = { path: { id: order.id } };
  const { refundable } = order.totals;
  const kept = order.lines
    .map((line) => ({ ...line, left: line.quantity - line.refunded_quantity }))
    .filter(({ left }) => left > 0);
  const hasChoice = kept.length > 1 || kept[0]?.left !== 1;
  const reasonField = <Field name="reason" label={t.orders.reason} rows={3} maxLength={1000} isRequired />;
  const parcelStep = (path: '/v1/orders/{id}/ship' | '/v1/orders/{id}/ship-return'): Omit<Step, 'text'> => ({
    isPrimary: true,
    fields: (
      <div className="side-by-side">
        <Field name="carrier" label={t.orders.carrier} maxLength={60} isRequired />
        <Field name="tracking_number" label={t.orders.trackingNumber} maxLength={60} />
      </div>
    ),
    send: ({ carrier = '', tracking_number }) =>
      api.POST(path, { params, body: { carrier, tracking_number: tracking_number || null } }),
  });
  return {
    ship: { text: texts.ship, ...parcelStep('/v1/orders/{id}/ship') },
    ship_return: { text: texts.shipReturn, ...parcelStep('/v1/orders/{id}/ship-return') },
    hand_over: {
      text: texts.handOver,
      isPrimary: true,
      fields: (
        <Field
          name="code"
          label={t.orders.code}
          hint={t.orders.triesLeft({ count: order.fulfilment.pickup_tries_left ?? 0 })}
          inputMode="numeric"
          pattern="[0-9]{6}"
          autoComplete="off"
          isRequired
        />
      ),
      send: ({ code = '' }) => api.POST('/v1/orders/{id}/hand-over', { params, body: { code } }),
    },
    confirm_receipt: {
      text: texts.confirmReceipt,
      isPrimary: !order.fulfilment.pickup_tries_left,
      send: () => api.POST('/v1/orders/{id}/confirm-receipt', { params }),
    },
    accept: { text: texts.accept, send: () => api.POST('/v1/orders/{id}/accept', { params }) },
    mark_delivered: { text: texts.markDelivered, send: () => api.POST('/v1/orders/{id}/mark-delivered', { params }) },
    request_return: {
      text: texts.requestReturn,
      fields: (
        <>
          {hasChoice &&
            kept.map(({ id, title, left }) => (
              <Field
                key={id}
                name={id}
                label={title}
                hint={t.orders.howMany({ count: left })}
                defaultValue={`${left}`}
                inputMode="numeric"
                pattern="[0-9]+"
                isRequired
              />
            ))}
          {reasonField}
        </>
      ),
      send: ({ reason = '', ...quantities }) => {
        const lines = kept
          .map(({ id, left }) => ({ line_id: id, quantity: Math.min(left, Number(quantities[id] ?? left)) }))
          .filter(({ quantity }) => quantity > 0);
        if (lines.length === 0) throw new Problem(422, 'nothing_to_return');
        return api.POST('/v1/orders/{id}/request-return', { params, body: { reason, lines } });
      },
    },
    approve_return: {
      text: texts.approveReturn,
      isPrimary: true,
      send: () => api.POST('/v1/orders/{id}/approve-return', { params }),
    },
    reject_return: {
      text: texts.rejectReturn,
      fields: reasonField,
      send: ({ reason = '' }) => api.POST('/v1/orders/{id}/reject-return', { params, body: { reason } }),
    },
    receive_return: {
      text: texts.receiveReturn,
      isPrimary: true,
      fields: <OneOf name="restock" label={t.orders.restock} choices={t.orders.yesOrNo} />,
      send: ({ restock }) =>
        api.POST('/v1/orders/{id}/receive-return', { params, body: { restock: restock === 'yes' } }),
    },
    cancel_return: { text: texts.cancelReturn, send: () => api.POST('/v1/orders/{id}/cancel-return', { params }) },
    open_dispute: {
      text: texts.openDispute,
      fields: (
        <>
          <OneOf name="reason" label={t.orders.reason} choices={t.disputes.reasons} />
          <Field name="description" label={t.disputes.whatHappened} rows={4} maxLength={4000} isRequired />
        </>
      ),
      send: ({ reason, description }) =>
        api.POST('/v1/orders/{id}/disputes', {
          params: { ...params, header: keyed },
          body: { reason: reason as Dispute['reason'], description },
        }),
    },
    refund: {
      text: texts.refund,
      fields: (
        <Field
          name="amount"
          label={t.orders.amount}
          hint={t.orders.atMost({ amount: formatMoney(refundable) })}
          inputMode="decimal"
          isRequired
        />
      ),
      send: ({ amount = '' }) =>
        api.POST('/v1/refunds', {
          params: { header: keyed },
          body: { order_id: order.id, amount: amountOf(amount, refundable.currency) },
        }),
    },
    cancel: { text: texts.cancel, send: () => api.POST('/v1/orders/{id}/cancel', { params }) },
  };
}
