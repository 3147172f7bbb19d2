/** The fields with which a person chooses parts of an order, for a return or a refund. */
import { useState } from 'react';

import { Problem } from '../api/client';
import type { Order } from '../api/types';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Field } from '../ui/forms/form';
import { amountOf, OneOf } from '../ui/next_step';

interface Pieces {
  id: string;
  title: string;
  count: number;
}

export const keptPieces = (order: Order): Pieces[] =>
  order.lines
    .map(({ id, title, quantity, refunded_quantity }) => ({ id, title, count: quantity - refunded_quantity }))
    .filter(({ count }) => count > 0);

/** Asks how many of each line, unless there is only one piece. */
export function PieceFields({ pieces }: { pieces: Pieces[] }) {
  const t = useTexts();
  if (pieces.length === 1 && pieces[0]?.count === 1) return null;
  return pieces.map(({ id, title, count }) => (
    <Field
      key={id}
      name={id}
      label={title}
      hint={t.orders.howMany({ count })}
      defaultValue={`${count}`}
      inputMode="numeric"
      pattern="[0-9]+"
      isRequired
    />
  ));
}

/** Reads the `PieceFields`. Throws a problem if all are zero. */
export function chosenLines(pieces: Pieces[], values: Record<string, string>) {
  const lines = pieces
    .map(({ id, count }) => ({ line_id: id, quantity: Math.min(count, Number(values[id] ?? count)) }))
    .filter(({ quantity }) => quantity > 0);
  if (lines.length === 0) throw new Problem(422, 'nothing_to_return');
  return lines;
}

export function RefundFields({ order }: { order: Order }) {
  const t = useTexts();
  const { refundable, refundable_shipping } = order.totals;
  const { amount, lines, shipping, all } = t.orders.refundParts;
  const choices = {
    ...(refundable.amount > refundable_shipping.amount && { amount }),
    lines,
    ...(refundable_shipping.amount > 0 && { shipping }),
    all,
  };
  const [part, setPart] = useState('amount' in choices ? 'amount' : '');
  return (
    <>
      <OneOf name="part" label={t.orders.refundWhat} choices={choices} value={part} onChange={setPart} />
      {part === 'lines' && <PieceFields pieces={keptPieces(order)} />}
      {part === 'shipping' && <p>{formatMoney(refundable_shipping)}</p>}
      {part === 'all' && <p>{formatMoney(refundable)}</p>}
      {part === 'amount' && (
        <Field
          name="amount"
          label={t.orders.amount}
          hint={t.orders.atMost({ amount: formatMoney(refundable) })}
          inputMode="decimal"
          isRequired
        />
      )}
    </>
  );
}

/** Reads the `RefundFields`. */
export function refundBody(order: Order, { part, amount = '', ...values }: Record<string, string>) {
  const { refundable, refundable_shipping } = order.totals;
  return {
    order_id: order.id,
    amount: part === 'amount' ? amountOf(amount, refundable.currency) : null,
    lines: part === 'lines' ? chosenLines(keptPieces(order), values) : null,
    shipping: part === 'shipping' ? refundable_shipping : null,
  };
}
