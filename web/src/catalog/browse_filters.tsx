/** The filters for the fields of a category, condition, distance and price, in a column or in a sheet. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';
import { useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { SearchFilters, SearchPage } from '../api/types';
import { conditions } from '../market/market';
import { useStorefront } from '../market/storefront';
import { parseMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import type { AddressChanges } from './browse_address';
import { FacetCount } from './browse_categories';
import { FieldFilter, Limit } from './browse_filter_inputs';
import PlaceFilter from './browse_place';
import { FilterSheet } from './browse_sheet';
import { conditionOf, filterFieldsOf, withCondition } from './field_filters';
import { sortingKey, sortingsOf } from './filters';

export type FilterPart = 'all' | 'price' | 'sort' | `field ${string}`;

interface FilterPanelProps {
  filters: SearchFilters;
  /** The first page of the hits. */
  found: SearchPage | undefined;
  /** The part to show in a sheet. Without it, all filters stand in the page. */
  sheet: FilterPart | undefined;
  onChange: (changes: AddressChanges) => void;
  onClose: () => void;
}

export default function FilterPanel({ filters, found, sheet, onChange, onClose }: FilterPanelProps) {
  const t = useTexts();
  const [address] = useSearchParams();
  const hasBuyerFee = useStorefront().fees.some(({ payer }) => payer === 'buyer');
  const { currency } = useStorefront();
  const chosen = filters.field ?? [];
  // The list of all listings comes without counts, but a field offers only the values that have hits.
  const counted = useQuery({
    queryKey: ['listings', 'facets', filters],
    queryFn: () => bodyOf(api.GET('/v1/search', { params: { query: { ...filters, facets: 'true', limit: 1 } } })),
    enabled: found?.facets === null,
    placeholderData: keepPreviousData,
  });
  const summary = found?.facets ? found : counted.data;
  const counts = summary?.facets;
  const fields = filterFieldsOf(filters, summary);
  const shows = (part: FilterPart) => !sheet || sheet === 'all' || sheet === part;
  const price = (name: 'from' | 'to') => (
    <Limit
      label={t.browse[name]}
      value={address.get(name) ?? ''}
      check={(typed) => (typed.trim() && !parseMoney(typed, currency) ? t.fieldProblems.price : undefined)}
      onCommit={(typed) => onChange({ [name]: typed })}
    />
  );
  const inputs = (
    <>
      {fields
        .filter(({ id }) => shows(`field ${id}`))
        .map((field) => (
          <FieldFilter
            key={field.id}
            field={field}
            condition={conditionOf(chosen, field)}
            counts={counts?.fields?.[field.id]}
            onChange={(condition) => onChange({ field: withCondition(chosen, field, condition) })}
          />
        ))}
      {shows('price') && (
        <div>
          <div className="range">
            {price('from')}
            {price('to')}
          </div>
          {hasBuyerFee && <p className="quiet">{t.fees.notInFilter}</p>}
        </div>
      )}
      {shows('all') && (
        <RadioGroup
          className="choices"
          value={filters.condition ?? ''}
          onChange={(condition) => onChange({ condition })}
        >
          <Label>{t.listing.condition}</Label>
          <div>
            {(['', ...conditions] as const).map((condition) => (
              <Radio key={condition} value={condition} className="react-aria-Radio chip">
                {condition ? t.conditions[condition] : t.browse.any}
                <FacetCount count={counts?.condition[condition]} />
              </Radio>
            ))}
          </div>
        </RadioGroup>
      )}
      {shows('all') && <PlaceFilter value={address.get('place') ?? ''} onChange={onChange} />}
      {shows('all') && filters.near && (
        <RadioGroup className="choices" value={address.get('radius') ?? ''} onChange={(radius) => onChange({ radius })}>
          <Label>{t.browse.distance}</Label>
          <div>
            {['', '5', '25', '100', '250'].map((radius) => (
              <Radio key={radius} value={radius} className="react-aria-Radio chip">
                {radius ? `${radius} km` : t.browse.any}
              </Radio>
            ))}
          </div>
        </RadioGroup>
      )}
      {sheet && shows('sort') && (
        <RadioGroup className="choices" value={filters.sort ?? ''} onChange={(sort) => onChange({ sort })}>
          <Label>{t.browse.sortBy}</Label>
          <div>
            {sortingsOf(address).map((sort) => (
              <Radio key={sort} value={sort} className="react-aria-Radio chip">
                {t.browse.sortings[sortingKey(sort, filters)]}
              </Radio>
            ))}
          </div>
        </RadioGroup>
      )}
    </>
  );
  const clearButton = shows('all') && (
    <Button kind="plain" onPress={() => onChange({ from: '', to: '', condition: '', radius: '', field: [] })}>
      {t.browse.clear}
    </Button>
  );
  return sheet ? (
    <FilterSheet count={summary?.total ?? undefined} clearButton={clearButton} onClose={onClose}>
      {inputs}
    </FilterSheet>
  ) : (
    <section className="filter-panel" aria-label={t.browse.filters({ count: 0 })}>
      {inputs}
      {clearButton}
    </section>
  );
}
