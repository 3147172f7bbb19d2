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
  /** The fees of a bundle depend on the share of each listing, so only the offer itself shows them. */
  isBundle?: boolean;
  listPrice: Money;
  /** The name under which the typed amount is kept. */
  draft?: string;
  onSend: (amount: Money) => Promise<unknown>;
  onCancel: () => void;
}

/** Asks for the amount of an offer or a counter-offer. */
export function OfferForm({ role, category, isBundle, listPrice, draft, onSend, onCancel }: OfferFormProps) {
  const t = useTexts();
  const [typed, setTyped] = useState('');
  const words = isBundle ? t.bundles : t.offers;
  return (
    <Form
      draft={draft}
      submit={t.offers.send}
      onSubmit={async (values) => onSend(moneyIn(values, 'amount', listPrice.currency))}
      actions={<Button onPress={onCancel}>{t.actions.cancel}</Button>}
    >
      <Field
        name="amount"
        label={words.amount}
        hint={words.amountHint({ price: formatMoney(listPrice) })}
        inputMode="decimal"
        autoComplete="off"
        isRequired
        autoFocus
        onChange={setTyped}
      />
      {!isBundle && <FeeNote reader={role} category={category} price={parseMoney(typed, listPrice.currency)} />}
    </Form>
  );
}
