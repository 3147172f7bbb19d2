/** The buyer's withdrawal from the sale of a business: the button, its confirmation, and what was declared. */
import '../ui/next_step.css';
import './order.css';

import { useRef, useState } from 'react';

import { api, bodyOf, keyed, serverNow } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { Order } from '../api/types';
import { formatDeadline } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Form } from '../ui/forms/form';
import { Fact, formatMoment, orderNumber } from './order_facts';
import { chosenPart, PieceFields } from './order_parts';

type Lines = NonNullable<Order['withdrawal']>['left'];

const piecesOf = (order: Order, lines: Lines) =>
  lines.map(({ line_id, quantity }) => ({
    id: line_id,
    title: order.lines.find(({ id }) => id === line_id)?.title ?? '',
    count: quantity,
  }));

const listOf = (order: Order, lines: Lines) =>
  piecesOf(order, lines)
    .map(({ title, count }) => `${count} × ${title}`)
    .join(', ');

export function WithdrawalNote({ order }: { order: Order }) {
  const t = useTexts().withdrawal;
  const isOver = order.status === 'cancelled' || order.status === 'refunded';
  return order.withdrawal?.declared.map(({ declared_at, lines, is_waiting }, index) => (
    <div key={index} className="order-note">
      <strong>{t.declared({ date: formatMoment(declared_at) })}</strong>
      <p>{listOf(order, lines)}</p>
      {is_waiting && !isOver && <p className="quiet">{t.waiting}</p>}
    </div>
  ));
}

/** The law asks for this wording of both buttons, and that the first is there throughout the period. */
export function Withdrawal({ order }: { order: Order }) {
  const t = useTexts();
  const me = useMe();
  const heading = useRef<HTMLHeadingElement>(null);
  const [isOpen, setOpen] = useState(false);
  const [openedAt] = useState(serverNow);
  if (!order.withdrawal) return null;
  const { ends_at, left, declared } = order.withdrawal;
  const isPossible = order.allowed_actions.includes('withdraw') && (!ends_at || Date.parse(ends_at) > openedAt);
  if (!isPossible && declared.length === 0) return null;
  const pieces = piecesOf(order, left);
  function show(open: boolean) {
    setOpen(open);
    heading.current?.focus(); // the button that has the focus disappears
  }
  async function confirm(values: Record<string, string>) {
    const params = { path: { id: order.id }, header: keyed };
    await bodyOf(api.POST('/v1/orders/{id}/withdraw', { params, body: { lines: chosenPart(pieces, values) } }));
    await reload('orders');
    show(false);
  }
  return (
    <section className="next-step withdrawal">
      <h2 ref={heading} tabIndex={-1}>
        {t.withdrawal.title}
      </h2>
      <WithdrawalNote order={order} />
      {isPossible && !isOpen && (
        <>
          <p>{ends_at ? t.withdrawal.until({ date: formatDeadline(ends_at) }) : t.withdrawal.now}</p>
          <Button onPress={() => show(true)}>{t.withdrawal.start}</Button>
        </>
      )}
      {isPossible && isOpen && (
        <Form
          label={t.withdrawal.title}
          submit={t.withdrawal.confirm}
          onSubmit={confirm}
          actions={<Button onPress={() => show(false)}>{t.orders.notNow}</Button>}
        >
          <dl className="totals">
            <Fact name={t.orders.buyer}>{order.fulfilment.address?.name ?? me?.display_name}</Fact>
            <Fact name={t.orders.order}>{orderNumber(order.id)}</Fact>
            <Fact name={t.orders.items}>{left.length === 1 && left[0]?.quantity === 1 && listOf(order, left)}</Fact>
            <Fact name={t.withdrawal.receiptTo}>{me?.email}</Fact>
          </dl>
          <PieceFields pieces={pieces} label={t.orders.items} />
          <p className="quiet">{t.withdrawal.effect}</p>
          {order.withdrawal.recounts_bundle && <p className="quiet">{t.withdrawal.recount}</p>}
        </Form>
      )}
    </section>
  );
}
