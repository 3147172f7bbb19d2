import { useState } from 'react';

import { FeeNote } from '../../market/fee_note';
import { formatMoney, type Money, parseMoney } from '../../texts/format';
import { useTexts } from '../../texts/language';
import { Button } from '../button';
import { Field, Form } from './form';
import { moneyIn } from './money_field';

interface OfferFormProps {
  role: 'buyer' | 'seller';
  /** Of the listing. Undefined while it loads. */
  category?: string;
  listPrice: Money;
  onSend: (amount: Money) => Promise<unknown>;
  onCancel: () => void;
}

/** Asks for the amount of an offer or a counter-offer. */
export function OfferForm({ role, category, listPrice, onSend, onCancel }: OfferFormProps) {
  const t = useTexts();
  const [typed, setTyped] = useState('');
  return (
    <Form
      submit={t.offers.send}
      onSubmit={async (values) => onSend(moneyIn(values, 'amount', listPrice.currency))}
      actions={<Button onPress={onCancel}>{t.actions.cancel}</Button>}
    >
      <Field
        name="amount"
        label={t.offers.amount}
        hint={t.offers.amountHint({ price: formatMoney(listPrice) })}
        inputMode="decimal"
        autoComplete="off"
        isRequired
        autoFocus
        onChange={setTyped}
      />
      <FeeNote reader={role} category={category} price={parseMoney(typed, listPrice.currency)} />
    </Form>
  );
}
