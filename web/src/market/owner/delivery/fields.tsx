/** The fields of one zone and of one parcel size. */
import type { ReactNode } from 'react';

import { digitsOf } from '../../../texts/format';
import { currentLanguage } from '../../../texts/language';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Checkbox } from '../../../ui/forms/checkbox';
import { allCountries, countryChoices } from '../../countries';
import { type DeliveryZone, limitsOf, type ParcelSize, priceIn } from '../../delivery_table';
import { translate } from '../../storefront';
import { CodeList } from '../code_list';
import { ProblemAt, useDraft, useProblem } from '../draft';
import { categoryChoices } from '../fees/choices';
import type { SettingProps } from '../fields';
import { NumberSetting } from '../number_setting';
import { TranslatedField } from '../translated_field';
import { useTable } from './table';

/** Hides the fields that seldom change, unless the entry is new or the server has objected to it. */
function Folded({
  pointer,
  isNew,
  summary,
  children,
}: {
  pointer: string;
  isNew: boolean;
  summary: string;
  children: ReactNode;
}) {
  const isNeeded = useProblem(pointer) !== undefined || isNew;
  return (
    <details className="delivery-details" ref={(details) => void (details && isNeeded && (details.open = true))}>
      <summary>{summary}</summary>
      <div>{children}</div>
    </details>
  );
}

export function ZoneFields({ index, currency }: { index: number; currency: string }) {
  const { editors, owner } = useOwnerTexts();
  const t = editors.delivery;
  const { table, edit } = useTable();
  const zone = table.zones[index]!;
  const pointer = `/delivery/zones/${index}`;
  const set = (members: Partial<DeliveryZone>) => edit((next) => Object.assign(next.zones[index]!, members));
  const placeOf = (size: string) =>
    zone.prices.findIndex((one) => one.size === size && one.price.currency === currency);
  function setPrice(size: string, amount: number | null) {
    const at = placeOf(size);
    const prices = amount === null ? [] : [{ size, price: { amount, currency } }];
    set({ prices: at < 0 ? [...zone.prices, ...prices] : zone.prices.toSpliced(at, 1, ...prices) });
  }
  const count = zone.countries.length;
  return (
    <>
      <ProblemAt pointer={pointer} />
      <div className="delivery-numbers">
        {table.sizes.map(({ id, names }) => (
          <NumberSetting
            key={`${id} ${currency}`}
            pointer={`${pointer}/prices/${placeOf(id)}`}
            label={translate(names) || t.newSize}
            keepsZeros
            places={digitsOf(currency)}
            placeholder={t.notSent}
            value={priceIn(zone, id, currency)?.amount ?? null}
            onChange={(amount) => setPrice(id, amount)}
          />
        ))}
      </div>
      <Folded
        pointer={pointer}
        isNew={!translate(zone.names)}
        summary={zone.domestic ? t.domesticSummary({ count }) : t.zoneSummary({ count })}
      >
        <TranslatedField
          pointer={`${pointer}/names`}
          label={owner.parts.names}
          value={zone.names}
          onChange={(names) => set({ names })}
        />
        <Checkbox checked={zone.domestic} onChange={({ target }) => set({ domestic: target.checked })}>
          {t.domestic}
        </Checkbox>
        <CodeList
          pointer={`${pointer}/countries`}
          label={t.findCountry}
          hint={t.countriesHint}
          choices={countryChoices(allCountries)}
          value={zone.countries}
          onChange={(countries) => set({ countries })}
        />
      </Folded>
    </>
  );
}

export function SizeFields({ index }: { index: number }) {
  const { editors, owner } = useOwnerTexts();
  const t = editors.delivery;
  const { table, edit } = useTable();
  const size = table.sizes[index]!;
  const pointer = `/delivery/sizes/${index}`;
  const set = (members: Partial<ParcelSize>) => edit((next) => Object.assign(next.sizes[index]!, members));
  const summary = [limitsOf(size, currentLanguage()), size.retired && owner.parts.retired].filter(Boolean).join(' · ');
  return (
    <Folded pointer={pointer} isNew={!translate(size.names)} summary={summary}>
      {(['names', 'examples'] as const).map((member) => (
        <TranslatedField
          key={member}
          pointer={`${pointer}/${member}`}
          label={owner.parts[member]}
          value={size[member]}
          onChange={(text) => set({ [member]: text })}
        />
      ))}
      <div className="delivery-numbers">
        {(['weight_g', 'length_cm', 'width_cm', 'height_cm'] as const).map((member) => (
          <NumberSetting
            key={member}
            pointer={`${pointer}/${member}`}
            label={owner.parts[member]}
            empty={0}
            value={size[member]}
            onChange={(number) => set({ [member]: number ?? 0 })}
          />
        ))}
      </div>
      <CategoryList
        pointer={`${pointer}/categories`}
        hint={t.categoriesHint}
        value={size.categories}
        onChange={(categories) => set({ categories })}
      />
      <Checkbox checked={size.retired} onChange={({ target }) => set({ retired: target.checked })}>
        {t.retired}
      </Checkbox>
    </Folded>
  );
}

export function CategoryList(props: Omit<SettingProps<string[]>, 'label'>) {
  const t = useOwnerTexts().editors.delivery;
  return <CodeList {...props} label={t.findCategory} choices={categoryChoices(useDraft().draft.categories, null)} />;
}
