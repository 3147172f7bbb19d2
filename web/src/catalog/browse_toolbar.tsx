/** The row of chips above a list of listings. A wide screen has links for sorting instead of the chips for parts. */
import { Suspense } from 'react';
import { Link } from 'react-router';

import type { SearchFilters, SearchPage } from '../api/types';
import { translate } from '../market/storefront';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { lazyPart } from '../ui/lazy_part';
import { ProblemNote } from '../ui/problem';
import { SaveSearch } from '../ui/wishes';
import { type AddressChanges, useAddress, useListAddress } from './browse_address';
import { ChosenFilters, chosenFilters } from './browse_chosen';
import type { FilterPart } from './browse_filters';
import { filterFieldsOf } from './field_filters';
import { criteriaOf, nearOf, sortingKey, sortingsOf, withoutNear } from './filters';
import { findPosition } from './position';

const PlaceFilter = lazyPart(() => import('./browse_place'));

interface ToolbarProps {
  filters: SearchFilters;
  /** The first page of the hits. */
  found: SearchPage | undefined;
  /** The filters are shown, in the sheet or beside the results. */
  isOpen: boolean;
  onOpen: (part: FilterPart) => void;
  onChange: (changes: AddressChanges) => void;
}

export function Toolbar({ filters, found, isOpen, onOpen, onChange }: ToolbarProps) {
  const t = useTexts();
  const to = useAddress();
  const address = useListAddress();
  const isNear = !!filters.near;
  const toggleNear = useAction(async () =>
    onChange(isNear ? withoutNear : { near: nearOf(await findPosition()), sort: 'distance' }),
  );
  const chip = (part: FilterPart, name: string) => (
    <Button key={part} aria-haspopup="dialog" onPress={() => onOpen(part)}>
      {name}
      <Icon name="down" />
    </Button>
  );
  return (
    <>
      <div className="list-tools">
        <div className="filter-chips">
          <Button aria-expanded={isOpen} onPress={() => onOpen('all')}>
            <Icon name="filter" />
            {t.browse.filters({ count: chosenFilters(filters).length })}
          </Button>
          <ChosenFilters filters={filters} />
          <div className="filter-parts">
            {filterFieldsOf(filters, found)
              .filter(({ id }) => Object.keys(found?.facets?.fields?.[id] ?? {}).length > 0)
              .map(({ id, names }) => chip(`field ${id}`, translate(names)))}
            {chip('price', t.sell.price)}
            {chip('sort', t.browse.sortings[sortingKey(filters.sort, filters)])}
          </div>
          <Button aria-pressed={isNear} onPress={() => toggleNear.run()} isPending={toggleNear.isPending}>
            <Icon name="place" />
            {(isNear && address.get('place')) || t.browse.nearMe}
          </Button>
        </div>
        <SaveSearch criteria={criteriaOf(filters)} />
        <nav aria-label={t.browse.sortBy} className="sorting">
          {sortingsOf(address).map((sort) => (
            <Link
              key={sort}
              className={sort === 'ends_at' ? 'appended' : undefined} // the server's page lacks it
              to={to({ sort })}
              aria-current={(filters.sort ?? '') === sort ? 'true' : undefined}
            >
              {t.browse.sortings[sortingKey(sort, filters)]}
            </Link>
          ))}
        </nav>
      </div>
      <ProblemNote error={isNear ? null : toggleNear.error} />
      {toggleNear.error && !isOpen && (
        <Suspense>
          <PlaceFilter value={address.get('place') ?? ''} onChange={onChange} />
        </Suspense>
      )}
    </>
  );
}
