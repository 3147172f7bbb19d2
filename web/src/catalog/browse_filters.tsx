/** The filters for the fields of a category, condition, distance and price, loaded when somebody opens them. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';
import { useSearchParams } from 'react-router-dom';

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
import { conditionOf, filterFieldsOf, withCondition } from './field_filters';

interface FilterPanelProps {
  filters: SearchFilters;
  /** The counts that came with the hits. */
  facets: SearchPage['facets'] | undefined;
  onChange: (changes: AddressChanges) => void;
}

export default function FilterPanel({ filters, facets, onChange }: FilterPanelProps) {
  const t = useTexts();
  const [address] = useSearchParams();
  const hasBuyerFee = useStorefront().fees.some(({ payer }) => payer === 'buyer');
  const { currency } = useStorefront();
  const fields = filterFieldsOf(filters.category);
  const chosen = filters.field ?? [];
  // The list of all listings comes without counts, but a field offers only the values that have hits.
  const counted = useQuery({
    queryKey: ['listings', 'facets', filters],
    queryFn: () => bodyOf(api.GET('/v1/search', { params: { query: { ...filters, facets: 'true', limit: 1 } } })),
    enabled: facets === null && fields.length > 0,
    placeholderData: keepPreviousData,
  });
  const counts = facets ?? counted.data?.facets;
  const price = (name: 'from' | 'to') => (
    <Limit
      label={t.browse[name]}
      value={address.get(name) ?? ''}
      check={(typed) => (typed.trim() && !parseMoney(typed, currency) ? t.fieldProblems.price : undefined)}
      onCommit={(typed) => onChange({ [name]: typed })}
    />
  );
  return (
    <section className="filter-panel" aria-label={t.browse.filters({ count: 0 })}>
      {fields.map((field) => (
        <FieldFilter
          key={field.id}
          field={field}
          condition={conditionOf(chosen, field)}
          counts={counts?.fields?.[field.id]}
          onChange={(condition) => onChange({ field: withCondition(chosen, field, condition) })}
        />
      ))}
      <RadioGroup className="choices" value={filters.condition ?? ''} onChange={(condition) => onChange({ condition })}>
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
      <PlaceFilter value={address.get('place') ?? ''} onChange={onChange} />
      {filters.near && (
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
      <div>
        <div className="range">
          {price('from')}
          {price('to')}
        </div>
        {hasBuyerFee && <p className="quiet">{t.fees.notInFilter}</p>}
      </div>
      <Button kind="plain" onPress={() => onChange({ from: '', to: '', condition: '', radius: '', field: [] })}>
        {t.browse.clear}
      </Button>
    </section>
  );
}
