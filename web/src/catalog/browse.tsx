/** The front page, and the list of published listings, with the search, filters and sorting in the address. */
import './browse.css';

import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router-dom';

import { searchQuery } from '../api/queries';
import type { SearchFilters, SearchPage } from '../api/types';
import { FrontPage } from '../market/front_page';
import { translate, useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { ListingCard } from '../ui/listing';
import { More } from '../ui/more';
import { Load, Loading, Message, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { SaveSearch } from '../ui/wishes';
import { type AddressChanges, allListings, useAddress } from './browse_address';
import { CategoryNavigation } from './browse_categories';
import { ChosenFilters, chosenFilters } from './browse_chosen';
import { SearchField } from './browse_search';
import { categoryName } from './category';
import { EmptyMarket } from './empty_market';
import { criteriaOf, filtersOf, isNarrowed, nearOf, sortingsOf } from './filters';
import { findPosition } from './position';

const FilterPanel = lazy(() => import('./browse_filters'));

export default function Browse() {
  const t = useTexts();
  const market = useStorefront();
  const [address] = useSearchParams();
  const filters = filtersOf(address, market.currency);
  const to = useAddress();
  const navigate = useNavigate();
  const name = filters.category && categoryName(filters.category);
  const showsSections = market.front_page.length > 0 && !isNarrowed(filters) && !filters.sort && !address.has('all');
  return (
    <Page title={filters.q ?? name ?? market.name} heading={name ?? (translate(market.slogan) || t.browse.heading)}>
      <SearchField value={filters.q ?? ''} category={filters.category} onSearch={(q) => navigate(to({ q }))} />
      {showsSections ? <FrontPage /> : <Results filters={filters} />}
    </Page>
  );
}

function Results({ filters }: { filters: SearchFilters }) {
  const t = useTexts();
  const listings = useInfiniteQuery({ ...searchQuery(filters), placeholderData: keepPreviousData });
  const first = listings.data?.pages[0];
  // A listing whose price changes between two pages can be on both.
  const found = listings.data?.pages
    .flatMap((page) => page.hits)
    .filter((hit, index, hits) => hits.findIndex(({ id }) => id === hit.id) === index);
  const isMarketEmpty = found?.length === 0 && !isNarrowed(filters) && !listings.isPlaceholderData;
  return (
    <>
      <CategoryNavigation chosen={filters.category} counts={first?.facets?.category} />
      {!isMarketEmpty && <Toolbar filters={filters} facets={first?.facets} />}
      <ChosenFilters filters={filters} />
      <p className="found quiet" aria-live="polite">
        {!!first?.total && t.browse.found({ count: first.total, isApproximate: first.approximate })}
      </p>
      <Load query={{ ...listings, data: found }} ghost={<Loading shape="card" count={12} />}>
        {(data) =>
          isMarketEmpty ? (
            <EmptyMarket />
          ) : data.length === 0 ? (
            <Message icon="filter" title={t.browse.nothing} text={t.browse.nothingText}>
              <Link className="button secondary" to={allListings()}>
                {t.browse.showAll}
              </Link>
            </Message>
          ) : (
            <>
              <ul className="cards" aria-busy={listings.isPlaceholderData}>
                {data.map((listing) => (
                  <ListingCard key={listing.id} listing={listing} />
                ))}
              </ul>
              <More query={listings} />
            </>
          )
        }
      </Load>
    </>
  );
}

function Toolbar({ filters, facets }: { filters: SearchFilters; facets: SearchPage['facets'] | undefined }) {
  const t = useTexts();
  const to = useAddress();
  const [address, setAddress] = useSearchParams();
  const count = chosenFilters(filters).length;
  const [isOpen, setOpen] = useState(false);
  const change = (changes: AddressChanges) =>
    setAddress(new URL(to(changes), location.origin).searchParams, { replace: true, preventScrollReset: true });
  const isNear = !!address.get('near');
  const toggleNear = useAction(async () =>
    change(isNear ? { near: '', radius: '', sort: '' } : { near: nearOf(await findPosition()), sort: 'distance' }),
  );
  return (
    <>
      <div className="toolbar">
        <Button aria-expanded={isOpen} onPress={() => setOpen(!isOpen)}>
          <Icon name="filter" />
          {t.browse.filters({ count })}
        </Button>
        <Button
          kind={isNear ? 'primary' : 'secondary'}
          aria-pressed={isNear}
          onPress={() => toggleNear.run()}
          isPending={toggleNear.isPending}
        >
          <Icon name="place" />
          {t.browse.nearMe}
        </Button>
        <SaveSearch criteria={criteriaOf(filters)} />
        <nav aria-label={t.browse.sortBy} className="sorting">
          {sortingsOf(address).map((sort) => (
            <Link key={sort} to={to({ sort })} aria-current={(address.get('sort') ?? '') === sort ? 'true' : undefined}>
              {t.browse.sortings[sort || (address.get('q') ? 'relevance' : '-published_at')]}
            </Link>
          ))}
        </nav>
      </div>
      <ProblemNote error={toggleNear.error} />
      {isOpen && (
        <Suspense fallback={<Loading count={2} />}>
          <FilterPanel filters={filters} facets={facets} onChange={change} />
        </Suspense>
      )}
    </>
  );
}
