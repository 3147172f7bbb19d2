/** The front page: published listings, with filters and sorting in the address. */
import './browse.css';

import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { Link, useSearchParams } from 'react-router-dom';

import { filtersOf, sortings } from '../api/filters';
import { categoriesQuery, listingsQuery } from '../api/queries';
import type { Category } from '../api/types';
import { currentLanguage, useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { ListingCard, Picture } from '../ui/listing';
import { More } from '../ui/more';
import { Load, Loading, Message, Page } from '../ui/page';

const FilterPanel = lazy(() => import('./browse_filters'));

export default function Browse() {
  const t = useTexts();
  const [address] = useSearchParams();
  const market = useQuery(categoriesQuery);
  const categories = market.data?.data ?? [];
  const filters = filtersOf(address, market.data?.currency);
  const listings = useInfiniteQuery({
    ...listingsQuery(filters ?? {}),
    enabled: !!filters,
    placeholderData: keepPreviousData,
  });
  const found = filters && listings.data?.pages.flatMap((page) => page.data);

  const all = categories.flatMap((one) => [one, ...one.children]);
  const category = all.find((one) => one.id === filters?.category);
  const name = category?.names[currentLanguage()];
  return (
    <Page title={name ?? 'Resale Hub'} heading={name ?? t.browse.heading}>
      <CategoryStrip categories={categories} />
      <Toolbar />
      <Load query={{ ...(filters ? listings : market), data: found }} ghost={<Loading shape="card" count={12} />}>
        {(data) =>
          data.length === 0 ? (
            <Message icon="filter" title={t.browse.nothing} text={t.browse.nothingText}>
              <Link className="button secondary" to="/">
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
    </Page>
  );
}

/** Returns the address of this page with other filters. An empty value removes the filter. */
function useAddress() {
  const [address] = useSearchParams();
  return (changes: Record<string, string>) => {
    const next = new URLSearchParams(address);
    for (const [name, value] of Object.entries(changes)) {
      if (value) next.set(name, value);
      else next.delete(name);
    }
    return `/?${next}`.replace(/\?$/, '');
  };
}

function CategoryStrip({ categories }: { categories: Category[] }) {
  const t = useTexts();
  const language = currentLanguage();
  const to = useAddress();
  const [address] = useSearchParams();
  const chosen = address.get('category') ?? '';
  const parent = categories.find((one) => chosen === one.id || chosen.startsWith(`${one.id}.`));
  return (
    <nav aria-label={t.browse.categories} className="categories">
      <ul className="category-strip">
        {categories.map((one) => (
          <li key={one.id}>
            <Link
              to={to({ category: one === parent ? '' : one.id })}
              aria-current={one === parent ? 'true' : undefined}
            >
              <Picture category={one.id} id={one.id} />
              {one.names[language]}
            </Link>
          </li>
        ))}
      </ul>
      {parent && parent.children.length > 0 && (
        <ul className="chips">
          {[{ ...parent, names: { en: t.browse.allOf, de: t.browse.allOf } }, ...parent.children].map((one) => (
            <li key={one.id}>
              <Link
                className="chip"
                to={to({ category: one.id })}
                aria-current={one.id === chosen ? 'true' : undefined}
              >
                {one.names[language]}
              </Link>
            </li>
          ))}
        </ul>
      )}
    </nav>
  );
}

function Toolbar() {
  const t = useTexts();
  const to = useAddress();
  const [address, setAddress] = useSearchParams();
  const count = ['condition', 'from', 'to'].filter((name) => address.get(name)).length;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <div className="toolbar">
        <Button aria-expanded={isOpen} onPress={() => setOpen(!isOpen)}>
          <Icon name="filter" />
          {t.browse.filters(count)}
        </Button>
        <nav aria-label={t.browse.sortBy} className="sorting">
          {sortings.map((sort) => (
            <Link key={sort} to={to({ sort })} aria-current={(address.get('sort') ?? '') === sort ? 'true' : undefined}>
              {t.browse.sortings[sort]}
            </Link>
          ))}
        </nav>
      </div>
      {isOpen && (
        <Suspense fallback={<Loading count={2} />}>
          <FilterPanel
            values={Object.fromEntries(address)}
            onChange={(changes) =>
              setAddress(new URL(to(changes), location.origin).searchParams, {
                replace: true,
                preventScrollReset: true,
              })
            }
          />
        </Suspense>
      )}
    </>
  );
}
