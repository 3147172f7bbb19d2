/** The front page, and the list of published listings, with the search, filters and sorting in the address. */
import './browse.css';

import { Suspense, useState, useSyncExternalStore } from 'react';
import { Link, useNavigate, useParams } from 'react-router';

import { useFirstCursor } from '../api/queries';
import type { SearchFilters } from '../api/types';
import { FrontPage, hasOwnHeadline } from '../market/front_page';
import { translate, useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { lazyPart } from '../ui/lazy_part';
import { More } from '../ui/more';
import { NotFound } from '../ui/not_found';
import { Load, Loading, Message, Page } from '../ui/page';
import { allListings, isCategory } from './addresses';
import { type AddressChanges, useAddress, useListAddress } from './browse_address';
import { CategoryLinks, CategoryStrip } from './browse_categories';
import type { FilterPart } from './browse_filters';
import { distinctHits, Hits, useHits } from './browse_hits';
import { Toolbar } from './browse_toolbar';
import { categoryName, mainCategories } from './category';
import { EmptyMarket } from './empty_market';
import { filtersOf, isNarrowed } from './filters';

const FilterPanel = lazyPart(() => import('./browse_filters'));

/** From this width on, browse.css has a column for the filters. */
const wideScreen = matchMedia('(width >= 60rem)');
function listenToWidth(listener: () => void) {
  wideScreen.addEventListener('change', listener);
  return () => wideScreen.removeEventListener('change', listener);
}

export default function Browse() {
  const t = useTexts();
  const market = useStorefront();
  const address = useListAddress();
  const { category } = useParams();
  const filters = filtersOf(address, market.currency);
  if (category && !isCategory(category)) return <NotFound />;
  const name = filters.category && categoryName(filters.category);
  const showsSections = market.front_page.length > 0 && !isNarrowed(filters) && !filters.sort && !address.has('all');
  return (
    <Page
      title={filters.q ?? name ?? market.name}
      heading={name ?? (filters.q ? t.browse.search : translate(market.slogan) || t.browse.heading)}
      hidesHeading={showsSections ? hasOwnHeadline(market) : !name && !!filters.q}
    >
      {showsSections ? <FrontPage /> : <Results filters={filters} />}
    </Page>
  );
}

function Results({ filters }: { filters: SearchFilters }) {
  const t = useTexts();
  const { categories } = useStorefront();
  const to = useAddress();
  const navigate = useNavigate();
  const isWide = useSyncExternalStore(listenToWidth, () => wideScreen.matches);
  const [sheet, setSheet] = useState<FilterPart>();
  const [wantsColumn, setWantsColumn] = useState(false);
  const listings = useHits(filters, useFirstCursor());
  const first = listings.data?.pages[0];
  const found = distinctHits(listings.data?.pages);
  const isMarketEmpty = found?.length === 0 && !isNarrowed(filters) && !listings.isPlaceholderData;
  // The list of everything can be the first page, which does not load the code of the filters unasked.
  const hasColumn = isNarrowed(filters) || (isWide && wantsColumn);
  const isOpen = isWide ? hasColumn : !!sheet;
  function change(changes: AddressChanges) {
    setWantsColumn(isWide); // the column stays when its last filter is removed
    navigate(to(changes), { replace: true });
  }
  return (
    <div className={`results ${hasColumn ? 'with-column' : ''} ${isNarrowed(filters) ? 'narrowed' : ''}`}>
      <div className="results-side">
        <nav aria-label={t.browse.categories}>
          {hasColumn ? (
            <CategoryLinks chosen={filters.category} counts={first?.facets?.category} />
          ) : (
            <CategoryStrip categories={mainCategories(categories)} />
          )}
        </nav>
        {isOpen && !listings.isPending && (
          <Suspense>
            <FilterPanel
              filters={filters}
              found={first}
              sheet={isWide ? undefined : sheet}
              onChange={change}
              onClose={() => setSheet(undefined)}
            />
          </Suspense>
        )}
      </div>
      <div>
        {!isMarketEmpty && !listings.isPending && (
          <Toolbar
            filters={filters}
            found={first}
            isOpen={isOpen}
            onOpen={isWide ? () => setWantsColumn(!wantsColumn) : setSheet}
            onChange={change}
          />
        )}
        <div className="found-line quiet">
          <p className="found" aria-live="polite">
            {!!first?.total &&
              (first.match === 'partial'
                ? t.browse.foundPartial({ count: first.total })
                : t.browse.found({ count: first.total, isApproximate: first.match === 'approximate' }))}
          </p>
          {!!first?.total && <Link to="/ranking">{t.browse.howRanked}</Link>}
        </div>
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
                <Hits hits={data} isBusy={listings.isPlaceholderData} />
                <More query={listings} />
              </>
            )
          }
        </Load>
      </div>
    </div>
  );
}
