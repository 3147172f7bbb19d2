/** The next actions of an order's buyer or seller. */
import './order.css';

import { useState } from 'react';
import { Link } from 'react-router';

import { api, keyed } from '../api/client';
import { reload } from '../api/queries';
import type { Dispute, Order } from '../api/types';
import { AddressChange } from '../shipping/address_change';
import { OutboundLabel, ReturnLabel } from '../shipping/labels';
import { refusedBuyerField } from '../shipping/shipments';
import { formatDate, formatDeadline, formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { Field } from '../ui/forms/form';
import { NextStep, OneOf, type Step } from '../ui/next_step';
import { cancellationAnswers, CancellationNote, CancellationRequest, cancellationSteps } from './order_cancellation';
import { AddressNote } from './order_facts';
import { chosenLines, chosenPart, keptPieces, PieceFields, refundBody, RefundFields } from './order_parts';
import { usePhotos } from './order_photos';
import { ReturnNote, useReturnAddress } from './order_return';
import { isSendingStopped } from './order_task';
import { ReturnKindField, ReturnPayerFields } from './return_fields';

export { nextStepName } from './order_task';

type Role = 'buyer' | 'seller';

const isUnsent = ({ status }: Order) => status === 'paid' || status === 'accepted';
const isPickup = (order: Order) => order.fulfilment.method === 'pickup';
export const isReturnOpen = ({ status }: Order) => status.startsWith('return');

const isReturnAddressRefused = ({ labels }: Order) => labels?.return?.fault?.side === 'recipient';

/** The buyer has yet to choose between paying the way back and a dispute. */
const mayDisputeDenial = ({ status, return: back, allowed_actions }: Order) =>
  status === 'returning' &&
  back?.kind === 'faulty' &&
  back.postage_paid_by === 'buyer' &&
  !!back.rejection &&
  allowed_actions.includes('open_dispute');

/** The status of such a return is `return_rejected`, although the seller has said nothing. */
const isReturnUndelivered = ({ status, labels, return: back }: Order) =>
  status === 'return_rejected' &&
  !back?.rejection &&
  ['in_transit', 'lost', 'returned', 'failed'].includes(labels?.return?.status ?? '');

/** Returns the key of the advice. */
function situationOf(order: Order, role: Role): string {
  const { status, fulfilment, labels } = order;
  if (fulfilment.pickup_tries_left !== null) return fulfilment.pickup_tries_left === 0 ? 'locked' : 'pickup';
  if (fulfilment.is_arranged && isUnsent(order)) return 'arranged';
  if (isUnsent(order) && refusedBuyerField(order)) return 'refusedAddress';
  if (labels && isUnsent(order) && role === 'seller') return 'label';
  if (status === 'returning' && !order.return?.address) return isPickup(order) ? 'returnInPerson' : 'noReturnAddress';
  if (status === 'returning' && isReturnAddressRefused(order)) return 'refusedReturnAddress';
  if (isReturnUndelivered(order)) return 'returnUndelivered';
  if (status === 'return_shipped' && labels?.return?.status === 'delivered') return 'returnDelivered';
  if (order.withdrawal && status === 'return_requested' && role === 'seller') return 'mustTakeBack';
  if (order.withdrawal && status === 'received') return 'withdrawable';
  const isHeld = order.holds_until_completed && (status === 'shipped' || status === 'received');
  return isHeld && role === 'seller' ? 'held' : status;
}

export function OrderSteps({ order, role }: { order: Order; role: Role }) {
  const t = useTexts();
  const { pickup_code, pickup_tries_left, address } = order.fulfilment;
  const [timer] = order.timers;
  const advice: Record<string, string> = t.orders.advice[role];
  const outcomes: Record<string, string> = t.orders.atDeadline;
  const returnAddress = useReturnAddress(order);
  const steps = useSteps(t, order, returnAddress);
  const labelProps = { order, isSeller: role === 'seller', onChanged: () => reload('orders') };
  const waiting = order.labels?.waiting_refund;
  const isAsked = order.allowed_actions.includes('decline_cancellation');
  const recallEnd = order.earning?.amount ? order.recallable_until : null;
  const back = order.status === 'returning' ? order.return : null;
  if (role === 'seller' && isSendingStopped(order) && !isAsked) {
    const allowed = order.allowed_actions.filter((action) => action === 'cancel');
    return (
      <NextStep status={t.orders.doNotSend} steps={{ ...steps, ...cancellationSteps(t, order, role) }} allowed={allowed}>
        <p>{t.orders.doNotSendText}</p>
      </NextStep>
    );
  }
  return (
    <>
      {isAsked && <CancellationRequest order={order} />}
      {returnAddress.form}
      <div hidden={!!returnAddress.form}>
        <NextStep
          status={isReturnUndelivered(order) ? t.orders.events.return_undelivered : t.orders.statuses[order.status]}
          deadline={timer && `${outcomes[back && isReturnAddressRefused(order) ? 'refusedReturnAddress' : timer.type]} ${formatDeadline(timer.due_at)}`}
          steps={{ ...steps, ...cancellationSteps(t, order, role) }}
          allowed={shownActions(order).filter((action) => !isAsked || !cancellationAnswers.includes(action))}
        >
          {(buttonOf) => mayDisputeDenial(order) ? (
            <>
              <strong>{t.orders.sellerDeniesFault}</strong>
              <p className="order-text">{back?.rejection}</p>
              <p>{t.orders.faultDenied}</p>
              {buttonOf('open_dispute') && <ReturnLabel {...labelProps} otherChoice={buttonOf('open_dispute')} />}
              {back?.address && (
                <AddressNote title={t.orders.returnAddress} address={back.address}>
                  <strong>{t.orders.postage.buyer.buyer}</strong>
                </AddressNote>
              )}
              <ReturnNote order={order} hidesRejection />
            </>
          ) : (
            <>
              {isAsked ? <p>{t.cancellation.ifDeclined}</p> : <CancellationNote order={order} role={role} />}
              <p>{role === 'seller' && isSendingStopped(order) ? t.orders.doNotSendText : (advice[situationOf(order, role)] ?? t.orders.nothingToDo)}</p>
              {recallEnd && new Date(recallEnd) > new Date() && <p>{t.orders.recallable({ day: formatDate(recallEnd) })}</p>}
              {waiting && <p>{t.labels.waitingRefund({ amount: formatMoney(waiting) })}</p>}
              {pickup_code && pickup_tries_left !== 0 && <strong className="pickup-code">{pickup_code}</strong>}
              {role === 'seller' &&
                isUnsent(order) &&
                address &&
                !isPickup(order) &&
                !order.labels?.parcel.pickup_point && <AddressNote title={t.orders.sendTo} address={address} />}
              {back?.address && (
                <AddressNote title={t.orders.returnAddress} address={back.address}>
                  {back.postage_paid_by && <strong>{t.orders.postage[role][back.postage_paid_by]}</strong>}
                  {back.postage_paid_by === 'buyer' && order.allowed_actions.includes('open_dispute') && (
                    <p>{t.orders.faultDenied}</p>
                  )}
                  {back.postage_paid_by === 'seller' && (!order.labels || order.labels.return?.status === 'failed') && (
                    <p className="quiet">{t.orders.postageByAgreement}</p>
                  )}
                </AddressNote>
              )}
              <AddressChange order={order} isSeller={role === 'seller'} />
              {isReturnOpen(order) ? <ReturnLabel {...labelProps} /> : <OutboundLabel {...labelProps} />}
              {isReturnOpen(order) && <ReturnNote order={order} />}
              {order.dispute_id && (
                <Link
                  className={order.status === 'disputed' ? 'button primary' : undefined}
                  to={`/disputes/${order.dispute_id}`}
                >
                  {t.disputes.see}
                </Link>
              )}
            </>
          )}
        </NextStep>
      </div>
    </>
  );
}

/** While a label waits for its parcel, the carrier's scan reports the sending. */
function shownActions({ allowed_actions, labels }: Order): string[] {
  const label = { ship: labels?.outbound, ship_return: labels?.return };
  const hasLabel = (action: string) =>
    (action === 'ship' || action === 'ship_return') && ['buying', 'ready'].includes(label[action]?.status ?? '');
  return allowed_actions.filter((action) => !hasLabel(action));
}

function useSteps(t: Texts, order: Order, returnAddress: ReturnType<typeof useReturnAddress>): Record<string, Step> {
  const drafts = { return: `return ${order.id}`, dispute: `complaint ${order.id}` };
  const returnPhotos = usePhotos(drafts.return);
  const disputePhotos = usePhotos(drafts.dispute);
  const { late_at } = order.fulfilment;
  const [openedAt] = useState(Date.now);
  const isOnTime = !!late_at && Date.parse(late_at) > openedAt;
  const { not_received, ...otherReasons } = t.disputes.reasons;
  const offers = (action: string) => order.allowed_actions.includes(action);
  const texts = t.orders.steps;
  const params = { path: { id: order.id } };
  const kept = keptPieces(order);
  const returned = order.lines
    .map(({ id, title, return_quantity }) => ({ id, title, count: return_quantity }))
    .filter(({ count }) => count > 0);
  const reasonField = <Field name="reason" label={t.orders.reason} rows={3} maxLength={1000} isRequired />;
  const parcelStep = (
    path: `/v1/orders/{id}/${'ship' | 'ship-return' | 'correct-tracking'}`,
    sent?: Order['fulfilment']['shipment'],
  ): Pick<Step, 'fields' | 'send'> => ({
    fields: (
      <div className="side-by-side">
        <Field name="carrier" label={t.orders.carrier} defaultValue={sent?.carrier} maxLength={60} isRequired />
        <Field name="tracking_number" label={t.orders.trackingNumber} defaultValue={sent?.tracking_number ?? ''} maxLength={60} />
      </div>
    ),
    send: ({ carrier = '', tracking_number }) =>
      api.POST(path, { params, body: { carrier, tracking_number: tracking_number || null } }),
  });
  return {
    ship: {
      text: offers('request_label') ? texts.shipYourself : texts.ship,
      isPrimary: !offers('request_label'),
      ...parcelStep('/v1/orders/{id}/ship'),
    },
    ship_return: {
      text: offers('request_return_label') ? texts.returnYourself : texts.shipReturn,
      isPrimary: !offers('request_return_label') && order.needs_action && !mayDisputeDenial(order),
      ...parcelStep('/v1/orders/{id}/ship-return'),
    },
    set_return_address: {
      text: order.return?.address ? texts.changeReturnAddress : texts.setReturnAddress,
      isPrimary: order.needs_action,
      fields: returnAddress.field,
      send: () => api.POST('/v1/orders/{id}/set-return-address', { params, body: returnAddress.read() }),
    },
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
    correct_tracking: {
      text: texts.correctTracking,
      ...parcelStep('/v1/orders/{id}/correct-tracking', order.fulfilment.shipment),
    },
    waive_return: {
      text: texts.waiveReturn,
      isPrimary: true,
      send: () => api.POST('/v1/orders/{id}/waive-return', { params }),
    },
    request_return: {
      text: texts.requestReturn,
      draft: drafts.return,
      fields: (
        <>
          <PieceFields pieces={kept} label={t.orders.whichToReturn} startsEmpty />
          <ReturnKindField order={order} draft={drafts.return} />
          {reasonField}
          {returnPhotos.field}
        </>
      ),
      send: async ({ reason = '', ...values }) => {
        const kind = values.kind as 'faulty' | 'unwanted';
        const body = { kind, reason, lines: chosenLines(kept, values), photos: await returnPhotos.finish() };
        return api.POST('/v1/orders/{id}/request-return', { params, body });
      },
    },
    approve_return: {
      text: texts.approveReturn,
      isPrimary: true,
      fields: (
        <>
          {!order.withdrawal && <PieceFields pieces={returned} label={t.orders.whichToTakeBack} />}
          {!isPickup(order) && (
            <>
              {returnAddress.field}
              <ReturnPayerFields order={order} />
            </>
          )}
        </>
      ),
      send: ({ payer, reason, ...values }) =>
        api.POST('/v1/orders/{id}/approve-return', {
          params,
          body: {
            lines: order.withdrawal ? null : chosenPart(returned, values),
            address: isPickup(order) ? null : returnAddress.read(),
            postage_paid_by: payer === 'buyer' || isPickup(order) ? 'buyer' : 'seller',
            reason,
          },
        }),
    },
    reject_return: {
      text: texts.rejectReturn,
      draft: `rejection ${order.id}`,
      fields: reasonField,
      send: ({ reason = '' }) => api.POST('/v1/orders/{id}/reject-return', { params, body: { reason } }),
    },
    receive_return: {
      text: texts.receiveReturn,
      isPrimary: !order.needs_action,
      fields: (
        <>
          <PieceFields pieces={returned} label={t.orders.whichArrived} />
          <OneOf name="restock" label={t.orders.restock} choices={t.orders.yesOrNo} />
        </>
      ),
      send: ({ restock, ...values }) => {
        const body = { restock: restock === 'yes', lines: chosenPart(returned, values) };
        return api.POST('/v1/orders/{id}/receive-return', { params, body });
      },
    },
    cancel_return: { text: texts.cancelReturn, send: () => api.POST('/v1/orders/{id}/cancel-return', { params }) },
    open_dispute: {
      text: texts.openDispute,
      isPlaced: mayDisputeDenial(order) && offers('request_return_label'),
      draft: drafts.dispute,
      fields: (
        <>
          {order.status === 'returning' && <p>{t.orders.disputeReplacesReturn}</p>}
          {!isReturnOpen(order) && <PieceFields pieces={kept} label={t.orders.whichDisputed} startsEmpty />}
          <OneOf
            name="reason"
            label={t.orders.reason}
            choices={isOnTime ? otherReasons : { not_received, ...otherReasons }}
          />
          {isOnTime && <p className="quiet">{t.orders.lateOn({ date: formatDeadline(late_at) })}</p>}
          <Field name="description" label={t.disputes.whatHappened} rows={4} maxLength={4000} isRequired />
          {disputePhotos.field}
        </>
      ),
      send: async ({ reason, description, ...values }) => {
        const lines = isReturnOpen(order) ? null : chosenPart(kept, values);
        const body = { reason: reason as Dispute['reason'], description, lines, photos: await disputePhotos.finish() };
        return api.POST('/v1/orders/{id}/disputes', { params: { ...params, header: keyed }, body });
      },
    },
    refund: {
      text: texts.refund,
      fields: <RefundFields order={order} />,
      send: (values) => api.POST('/v1/refunds', { params: { header: keyed }, body: refundBody(order, values) }),
    },
  };
}
