/** The next actions of an order's buyer or seller. */
import { Link } from 'react-router-dom';

import { api, keyed } from '../api/client';
import type { Dispute, Order } from '../api/types';
import { type Texts, useTexts } from '../texts/language';
import { Field } from '../ui/forms/form';
import { NextStep, OneOf, type Step } from '../ui/next_step';
import { formatMoment } from './order_facts';
import { chosenLines, keptPieces, PieceFields, refundBody, RefundFields } from './order_parts';

export function OrderSteps({ order, role }: { order: Order; role: 'buyer' | 'seller' }) {
  const t = useTexts();
  const { pickup_code, pickup_tries_left } = order.fulfilment;
  const [timer] = order.timers;
  const pickup = pickup_tries_left === 0 ? 'locked' : 'pickup';
  const advice: Record<string, string> = t.orders.advice[role];
  const isHeld = order.holds_until_completed && ['shipped', 'received'].includes(order.status);
  const situation = isHeld && role === 'seller' ? 'held' : order.status;
  const outcomes: Record<string, string> = t.orders.atDeadline;
  return (
    <NextStep
      status={t.orders.statuses[order.status]}
      deadline={timer && `${outcomes[timer.type]} ${formatMoment(timer.due_at)}`}
      steps={stepsOf(t, order)}
      allowed={order.allowed_actions}
    >
      <p>{advice[pickup_tries_left === null ? situation : pickup] ?? t.orders.nothingToDo}</p>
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
  const kept = keptPieces(order);
  const returned = order.lines
    .map(({ id, title, return_quantity }) => ({ id, title, count: return_quantity }))
    .filter(({ count }) => count > 0);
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
    waive_return: {
      text: texts.waiveReturn,
      isPrimary: true,
      send: () => api.POST('/v1/orders/{id}/waive-return', { params }),
    },
    request_return: {
      text: texts.requestReturn,
      fields: (
        <>
          <PieceFields pieces={kept} />
          {reasonField}
        </>
      ),
      send: ({ reason = '', ...values }) =>
        api.POST('/v1/orders/{id}/request-return', { params, body: { reason, lines: chosenLines(kept, values) } }),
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
      fields: (
        <>
          <PieceFields pieces={returned} />
          <OneOf name="restock" label={t.orders.restock} choices={t.orders.yesOrNo} />
        </>
      ),
      send: ({ restock, ...values }) => {
        const isComplete = returned.every(({ id, count }) => Number(values[id] ?? count) >= count);
        const body = { restock: restock === 'yes', lines: isComplete ? null : chosenLines(returned, values) };
        return api.POST('/v1/orders/{id}/receive-return', { params, body });
      },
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
      fields: <RefundFields order={order} />,
      send: (values) => api.POST('/v1/refunds', { params: { header: keyed }, body: refundBody(order, values) }),
    },
    cancel: { text: texts.cancel, send: () => api.POST('/v1/orders/{id}/cancel', { params }) },
  };
}
