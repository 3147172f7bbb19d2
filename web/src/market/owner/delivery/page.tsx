/** The table of parcel sizes, zones and prices. */
import './page.css';

import { useState } from 'react';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { ProblemNote } from '../../../ui/problem';
import type { ParcelSize } from '../../delivery_table';
import { translate } from '../../storefront';
import { AddButton } from '../add_button';
import { Confirmation } from '../confirmation';
import { currenciesOf, currencyChoices } from '../currency_choices';
import { ProblemAt, useDraft } from '../draft';
import { ChoiceSetting } from '../fields';
import { limits } from '../limits';
import { OrderedList } from '../ordered_list';
import { OwnerPage, Panel } from '../owner_page';
import { CategoryList, SizeFields, ZoneFields } from './fields';
import { newId, useTable } from './table';

export default function Delivery() {
  const t = useOwnerTexts().editors.delivery;
  const { table, edit } = useTable();
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Zones />
      <Sizes />
      <Panel title={t.pickup} hint={t.pickupHint}>
        <CategoryList
          pointer="/delivery/pickup_categories"
          value={table.pickup_categories}
          onChange={(ids) => edit((next) => (next.pickup_categories = ids))}
        />
      </Panel>
    </OwnerPage>
  );
}

function Zones() {
  const t = useOwnerTexts().editors.delivery;
  const { draft } = useDraft();
  const { table, edit } = useTable();
  const [currency, setCurrency] = useState(draft.currency);
  const currencies = currenciesOf(draft, null);
  const hasPrices = table.zones.some(({ prices }) => prices.some(({ price }) => price.currency === currency));
  const add = () =>
    edit((next) => next.zones.push({ id: newId('zone'), names: {}, domestic: false, countries: [], prices: [] }));
  return (
    <Panel title={`${t.zones} (${currency})`} hint={t.zonesHint}>
      {currencies.length > 1 && (
        <ChoiceSetting
          pointer="/delivery/currency"
          label={t.currency}
          value={currency}
          choices={currencyChoices(currencies)}
          onChange={setCurrency}
        />
      )}
      {!hasPrices && <ProblemNote>{t.noPrices({ currency })}</ProblemNote>}
      <OrderedList
        items={table.zones}
        nameOf={({ names }) => translate(names) || t.newZone}
        onChange={(zones) => edit((next) => (next.zones = zones))}
      >
        {(_, index) => <ZoneFields index={index} currency={currency} />}
      </OrderedList>
      <ProblemAt pointer="/delivery/zones" />
      <div className="buttons">
        <AddButton isFull={table.zones.length >= limits.deliveryZones} onPress={add}>
          {t.addZone}
        </AddButton>
      </div>
    </Panel>
  );
}

function Sizes() {
  const t = useOwnerTexts().editors.delivery;
  const { table, inForce, edit } = useTable();
  const [doubted, setDoubted] = useState<ParcelSize>();
  // The list counts on each removal, so it starts afresh after one that waits for an answer.
  const [questions, setQuestions] = useState(0);
  const store = (sizes: ParcelSize[]) =>
    edit((next) => {
      next.sizes = sizes;
      for (const zone of next.zones)
        zone.prices = zone.prices.filter(({ size }) => sizes.some(({ id }) => id === size));
    });
  function replace(sizes: ParcelSize[]) {
    const removed = table.sizes.find((one) => !sizes.includes(one));
    if (!inForce.sizes.some(({ id }) => id === removed?.id)) return store(sizes);
    setDoubted(removed);
    setQuestions(questions + 1);
  }
  function add() {
    const measures = { weight_g: 0, length_cm: 0, width_cm: 0, height_cm: 0 };
    store([
      ...table.sizes,
      { id: newId('size'), names: {}, examples: {}, ...measures, categories: [], retired: false },
    ]);
  }
  return (
    <Panel title={t.sizes} hint={t.sizesHint}>
      <OrderedList
        key={questions}
        items={table.sizes}
        nameOf={({ names }) => translate(names) || t.newSize}
        onChange={replace}
      >
        {(size, index) => <SizeFields key={size.id} index={index} />}
      </OrderedList>
      <ProblemAt pointer="/delivery/sizes" />
      <div className="buttons">
        <AddButton isFull={table.sizes.length >= limits.parcelSizes} onPress={add}>
          {t.addSize}
        </AddButton>
      </div>
      {doubted && (
        <Confirmation
          title={t.removeQuestion({ name: translate(doubted.names) })}
          confirm={t.remove}
          onConfirm={() => {
            store(table.sizes.filter(({ id }) => id !== doubted.id));
            setDoubted(undefined);
          }}
          onCancel={() => setDoubted(undefined)}
        >
          <p>{table.sizes.length > 1 ? t.removeHint : t.removeLastHint}</p>
        </Confirmation>
      )}
    </Panel>
  );
}
