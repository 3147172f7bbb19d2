import { useState } from 'react';

import { digitsOf, formatMoney } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Badge } from '../badge';
import { currenciesOf } from '../currency_choices';
import { useDraft } from '../draft';
import { ChoiceSetting } from '../fields';
import { NumberSetting } from '../number_setting';
import { Panel } from '../owner_page';
import { categoryChoices } from './choices';
import { quote } from './rules';

/** The fields of the example are no part of the document, so no objection has this pointer. */
const pointer = '/example';
const firstPrice = 100;

/** Shows which rules of the draft apply to one listing, and who gets what. */
export function Example() {
  const t = useOwnerTexts().editors;
  const { draft } = useDraft();
  const categories = categoryChoices(draft.categories, null);
  const [category, setCategory] = useState(categories[0]?.id ?? '');
  const [price, setPrice] = useState({ amount: firstPrice * 10 ** digitsOf(draft.currency), currency: draft.currency });
  const { amount, currency } = price;
  const { buyer, seller } = quote(draft.fees, category, currency, amount);
  const chooseCurrency = (chosen: string) =>
    setPrice({ amount: Math.round(amount * 10 ** (digitsOf(chosen) - digitsOf(currency))), currency: chosen });

  const line = (name: string, sum: number, rule?: number) => (
    <div className={rule === undefined ? 'result' : undefined}>
      <dt>
        {name} {rule !== undefined && <Badge>{rule < 0 ? t.example.noRule : t.fees.rule({ number: rule + 1 })}</Badge>}
      </dt>
      <dd>{formatMoney({ amount: sum, currency })}</dd>
    </div>
  );
  return (
    <Panel title={t.example.title}>
      <div className="example-fields">
        <ChoiceSetting
          pointer={pointer}
          label={t.fees.category}
          value={category}
          choices={categories}
          onChange={setCategory}
        />
        <NumberSetting
          pointer={pointer}
          label={t.example.price}
          places={digitsOf(currency)}
          empty={0}
          value={amount}
          onChange={(typed) => setPrice({ amount: typed ?? 0, currency })}
        />
        <ChoiceSetting
          pointer={pointer}
          label={t.fees.currency}
          value={currency}
          choices={currenciesOf(draft, currency).map((id) => ({ id, name: id }))}
          onChange={chooseCurrency}
        />
      </div>
      <dl className="totals example-totals">
        {line(t.example.buyerFee, buyer.fee, buyer.rule)}
        {line(t.example.sellerFee, seller.fee, seller.rule)}
        {line(t.example.buyerPays, amount + buyer.fee)}
        {line(t.example.sellerGets, amount - seller.fee)}
        {line(t.example.youEarn, buyer.fee + seller.fee)}
      </dl>
    </Panel>
  );
}
