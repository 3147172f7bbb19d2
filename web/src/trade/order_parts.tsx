/** The fields with which a person chooses parts of an order, for a return or a refund. */
import './order.css';

import { useState } from 'react';

import { Problem } from '../api/client';
import type { Order } from '../api/types';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Checkbox } from '../ui/forms/checkbox';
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

const isOnePiece = (pieces: Pieces[]) => pieces.length === 1 && pieces[0]?.count === 1;

/** Asks which pieces, unless there is only one. With `startsEmpty`, none of several lines is chosen at first. */
export function PieceFields({
  pieces,
  label,
  startsEmpty,
}: {
  pieces: Pieces[];
  label: string;
  startsEmpty?: boolean;
}) {
  const t = useTexts();
  if (isOnePiece(pieces)) return null;
  const isChosen = !startsEmpty || pieces.length === 1;
  return (
    <fieldset className="order-choices">
      <legend>{label}</legend>
      {pieces.map(({ id, title, count }) =>
        count === 1 ? (
          <Checkbox key={id} name={id} value="1" defaultChecked={isChosen}>
            {title}
          </Checkbox>
        ) : (
          <Field
            key={id}
            name={id}
            label={title}
            hint={t.orders.howMany({ count })}
            defaultValue={`${isChosen ? count : 0}`}
            inputMode="numeric"
            pattern="[0-9]+"
            isRequired
          />
        ),
      )}
    </fieldset>
  );
}

/** Reads the `PieceFields`. Throws a problem if all are zero. */
export function chosenLines(pieces: Pieces[], values: Record<string, string>) {
  const lines = pieces
    .map(({ id, count }) => ({
      line_id: id,
      quantity: isOnePiece(pieces) ? 1 : Math.min(count, Number(values[id] ?? 0)),
    }))
    .filter(({ quantity }) => quantity > 0);
  if (lines.length === 0) throw new Problem(422, 'nothing_to_return');
  return lines;
}

/** Like `chosenLines`, but returns null if all pieces are chosen. */
export function chosenPart(pieces: Pieces[], values: Record<string, string>) {
  const lines = chosenLines(pieces, values);
  return pieces.every(({ count }, index) => lines[index]?.quantity === count) ? null : lines;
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
      {part === 'lines' && <PieceFields pieces={keptPieces(order)} label={t.orders.items} />}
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
