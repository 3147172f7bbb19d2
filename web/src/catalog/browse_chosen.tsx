import { Link } from 'react-router';

import type { SearchFilters } from '../api/types';
import { storefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { currentTexts, useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { type AddressChanges, useAddress } from './browse_address';
import { describeFilters } from './field_filters';

/** Returns what is chosen in the filter panel, each with the change of the address that removes it. */
export function chosenFilters(filters: SearchFilters): { text: string; removal: AddressChanges }[] {
  const t = currentTexts();
  const price = (sign: string, amount?: number) =>
    amount !== undefined && `${sign} ${formatMoney({ amount, currency: storefront().currency }, 'short')}`;
  const general = {
    condition: filters.condition && t.conditions[filters.condition],
    from: price('≥', filters['price[gte]']),
    to: price('≤', filters['price[lte]']),
    radius: filters.radius_km && `${filters.radius_km} km`,
  };
  return [
    ...describeFilters(filters.field ?? [], filters.category).map(({ text, without }) => ({
      text,
      removal: { field: without },
    })),
    ...Object.entries(general).flatMap(([name, text]) => (text ? [{ text, removal: { [name]: '' } }] : [])),
  ];
}

/** The chosen filters as chips that remove them. */
export function ChosenFilters({ filters }: { filters: SearchFilters }) {
  const t = useTexts();
  const to = useAddress();
  const chosen = chosenFilters(filters);
  if (chosen.length === 0) return null;
  return (
    <ul className="chosen-filters" aria-label={t.browse.chosen}>
      {chosen.map(({ text, removal }) => (
        <li key={text}>
          <Link
            className="chip"
            to={to(removal)}
            aria-label={t.browse.removeFilter({ filter: text })}
            preventScrollReset
          >
            {text}
            <Icon name="close" />
          </Link>
        </li>
      ))}
    </ul>
  );
}
