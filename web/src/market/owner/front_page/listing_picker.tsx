import './listing_picker.css';

import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf } from '../../../api/client';
import { listingQuery } from '../../../api/queries';
import type { Hit, Listing } from '../../../api/types';
import { formatMoney } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Icon } from '../../../ui/icons';
import { Picture } from '../../../ui/listing';
import { ProblemNote } from '../../../ui/problem';
import { useAfterPause } from '../../../ui/typing_pause';
import { type SettingProps, TextSetting } from '../fields';
import { limits } from '../limits';
import { OrderedList } from '../ordered_list';

const hitsShown = 5;

/** Finds listings by their words, and keeps the ids of the chosen ones in order. */
export function ListingPicker({ pointer, value, onChange }: SettingProps<string[]>) {
  const t = useOwnerTexts().owner;
  const [typed, setTyped] = useState('');
  const q = useAfterPause(typed.trim());
  const search = useQuery({
    queryKey: ['listings', 'to choose', q],
    queryFn: () => bodyOf(api.GET('/v1/search', { params: { query: { q, limit: limits.sectionItems + hitsShown } } })),
    placeholderData: keepPreviousData,
    enabled: q !== '',
    staleTime: 0,
  });
  const chosen = useQueries({ queries: value.map(listingQuery) });
  const isFull = value.length >= limits.sectionItems;
  const hits = q && !isFull ? search.data?.hits.filter(({ id }) => !value.includes(id)).slice(0, hitsShown) : undefined;
  const titleAt = (index: number) => chosen[index]?.data?.title ?? (chosen[index]?.error ? t.frontPage.gone : '…');
  return (
    <>
      <TextSetting
        pointer={pointer}
        label={t.frontPage.findListings}
        hint={isFull ? t.limit({ count: limits.sectionItems }) : t.frontPage.listingsHint}
        inputMode="search"
        maxLength={limits.lineLength}
        value={typed}
        onChange={setTyped}
      />
      <ProblemNote error={search.error} />
      {hits && (
        <ul className="found-listings" aria-label={t.frontPage.found}>
          {hits.map((hit) => (
            <li key={hit.id}>
              <ListingRow listing={hit} />
              <Button
                kind="round"
                aria-label={t.frontPage.addListing({ title: hit.title })}
                onPress={() => onChange([...value, hit.id])}
              >
                <Icon name="plus" />
              </Button>
            </li>
          ))}
          {hits.length === 0 && <li className="quiet">{t.frontPage.nothingFound}</li>}
        </ul>
      )}
      <OrderedList items={value} onChange={onChange} nameOf={(_, index) => titleAt(index)} isCompact>
        {(_, index) => {
          const listing = chosen[index]?.data;
          return listing ? <ListingRow listing={listing} /> : <span className="quiet">{titleAt(index)}</span>;
        }}
      </OrderedList>
    </>
  );
}

function ListingRow({ listing }: { listing: Hit | Listing }) {
  return (
    <div className="listing-row">
      <Picture category={listing.category} id={listing.id} images={listing.images} />
      <span className="row-text">
        {listing.title}
        <span className="quiet">{formatMoney(listing.buyer_price ?? listing.price)}</span>
      </span>
    </div>
  );
}
