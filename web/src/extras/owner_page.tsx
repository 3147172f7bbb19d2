/** The owner turns the extras on, and sets their prices. */
import './extras.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { AddButton } from '../market/owner/add_button';
import { ProblemAt, useDraft } from '../market/owner/draft';
import { categoryChoices } from '../market/owner/fees/choices';
import { ChoiceSetting } from '../market/owner/fields';
import { trialQuery } from '../market/owner/go_live/trial_query';
import { NumberSetting } from '../market/owner/number_setting';
import { OrderedList } from '../market/owner/ordered_list';
import { OwnerPage, Panel } from '../market/owner/owner_page';
import type { Settings } from '../market/owner/settings';
import { useStorefront } from '../market/storefront';
import { digitsOf } from '../texts/format';
import { useOwnerTexts } from '../texts/owner_texts';
import { Checkbox } from '../ui/forms/checkbox';
import { ProblemNote } from '../ui/problem';
import { SoldExtras } from './sold';

type Extras = NonNullable<Settings['extras']>;
type Prices = Extras['prices'][number];

/** Like actors/market/extras_settings.hpp. */
const pricesMax = 50;
const noPrices: Prices = {
  category: null,
  free_listings: 0,
  listing_fee: null,
  bump: null,
  featured: null,
  featured_days: 7,
  pass: null,
  pass_days: 30,
};

export default function ExtrasSettings() {
  const t = useOwnerTexts().extrasSettings;
  const { draft, saved, change } = useDraft();
  const extras = draft.extras ?? { on: false, prices: [noPrices], featured_per_page: 2 };
  const { on, prices } = extras;
  const takesNoPayments = useQuery(trialQuery).data?.payment_mode === 'none';
  const { has_checkout } = useStorefront();
  const set = (members: Partial<Extras>) =>
    change((next) => (next.extras = structuredClone({ ...extras, ...members })));
  const unpriced = [null, ...categoryChoices(draft.categories, null).map(({ id }) => id)].find((id) =>
    prices.every(({ category }) => category !== id),
  );
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Panel>
        <Checkbox checked={on} onChange={({ target }) => set({ on: target.checked })}>
          {t.on}
        </Checkbox>
        <p className="setting-hint">{t.onHint}</p>
        <ProblemAt pointer="/extras" />
        {on && takesNoPayments && (
          <ProblemNote>
            <Link to="/owner/services#stripe">{t.needsStripe}</Link>
          </ProblemNote>
        )}
      </Panel>
      {has_checkout && (
        <Panel>
          <Checkbox
            checked={draft.paid_clicks !== false}
            onChange={({ target }) => change((next) => (next.paid_clicks = target.checked))}
          >
            {t.paidClicks}
          </Checkbox>
          <p className="setting-hint">{t.paidClicksHint}</p>
        </Panel>
      )}
      {on && (
        <Panel title={t.prices} hint={t.pricesHint}>
          <OrderedList
            items={prices}
            nameOf={(_, index) => t.list({ number: index + 1 })}
            onChange={(changed) => set({ prices: changed })}
          >
            {(one, index) => (
              <PriceFields
                pointer={`/extras/prices/${index}`}
                prices={one}
                onChange={(members) => set({ prices: prices.with(index, { ...one, ...members }) })}
              />
            )}
          </OrderedList>
          <div className="buttons">
            <AddButton
              isFull={unpriced === undefined || prices.length >= pricesMax}
              onPress={() => set({ prices: [...prices, { ...noPrices, category: unpriced ?? null }] })}
            >
              {t.add}
            </AddButton>
          </div>
          <NumberSetting
            pointer="/extras/featured_per_page"
            label={t.perPage}
            hint={t.perPageHint}
            empty={0}
            value={extras.featured_per_page}
            onChange={(count) => set({ featured_per_page: count ?? 0 })}
          />
        </Panel>
      )}
      {saved.extras && <SoldExtras />}
    </OwnerPage>
  );
}

interface PriceProps {
  pointer: string;
  prices: Prices;
  onChange: (members: Partial<Prices>) => void;
}

function PriceFields({ pointer, prices, onChange }: PriceProps) {
  const t = useOwnerTexts();
  const { draft } = useDraft();
  const count = (member: 'free_listings' | 'featured_days' | 'pass_days') => (
    <NumberSetting
      pointer={`${pointer}/${member}`}
      label={t.owner.parts[member]}
      empty={0}
      placeholder="0"
      value={prices[member]}
      onChange={(value) => onChange({ [member]: value })}
    />
  );
  function price(member: 'listing_fee' | 'bump' | 'featured' | 'pass') {
    const currency = prices[member]?.currency ?? draft.currency;
    return (
      <NumberSetting
        pointer={`${pointer}/${member}`}
        label={`${t.owner.parts[member]} (${currency})`}
        places={digitsOf(currency)}
        keepsZeros
        placeholder={t.extrasSettings.notSold}
        value={prices[member]?.amount ?? null}
        onChange={(amount) => onChange({ [member]: amount === null ? null : { amount, currency } })}
      />
    );
  }
  return (
    <div className="extra-prices">
      <ChoiceSetting
        pointer={`${pointer}/category`}
        label={t.owner.parts.category}
        value={prices.category ?? ''}
        choices={[
          { id: '', name: t.editors.fees.allCategories },
          ...categoryChoices(draft.categories, prices.category),
        ]}
        onChange={(category) => onChange({ category: category || null })}
      />
      {price('listing_fee')}
      {count('free_listings')}
      {price('pass')}
      {count('pass_days')}
      {price('featured')}
      {count('featured_days')}
      {price('bump')}
    </div>
  );
}
