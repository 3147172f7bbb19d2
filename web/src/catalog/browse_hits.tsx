import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { Fragment } from 'react';
import { NavigationType, useNavigationType } from 'react-router';

import { searchQuery } from '../api/queries';
import type { Hit, SearchFilters } from '../api/types';
import { useTexts } from '../texts/language';
import { ListingCard } from '../ui/listing';

/** Loads the pages of a search. After Back the list stays as it was left, because new listings would move its cards. */
export function useHits(filters: SearchFilters, firstCursor?: string) {
  const isBack = useNavigationType() === NavigationType.Pop;
  return useInfiniteQuery({
    ...searchQuery(filters, firstCursor),
    placeholderData: keepPreviousData,
    // The server's list is a visitor's. For a signed-in person it has the time 0 (take_over.ts).
    refetchOnMount: ({ state }) => !isBack || state.isInvalidated || state.dataUpdatedAt === 0,
  });
}

/** A listing can be on two pages: in a paid place and in its own, or after its price has changed. */
export const distinctHits = (pages?: { hits: Hit[] }[]) =>
  pages?.flatMap((page) => page.hits).filter((hit, index, hits) => hits.findIndex(({ id }) => id === hit.id) === index);

/** Returns the runs of hits that match in the same way. A sponsored hit stays where the server has put it. */
export function groupByMatch<One extends Pick<Hit, 'match' | 'sponsored'>>(hits: One[]) {
  const groups = [{ match: hits.find((hit) => !hit.sponsored)?.match ?? 'exact', hits: [] as One[] }];
  for (const hit of hits) {
    if (!hit.sponsored && hit.match !== groups.at(-1)!.match) groups.push({ match: hit.match, hits: [] });
    groups.at(-1)!.hits.push(hit);
  }
  return groups;
}

/** The cards of a search. The count above them names the best kind of match, and each further kind has a heading. */
export function Hits({ hits, isBusy }: { hits: Hit[]; isBusy: boolean }) {
  const t = useTexts();
  return groupByMatch(hits).map(({ match, hits }, index) => (
    <Fragment key={index}>
      {index > 0 && match !== 'exact' && <h2 className="match-heading">{t.browse.matches[match]}</h2>}
      <ul className="cards" aria-busy={isBusy}>
        {hits.map((listing) => (
          <ListingCard key={listing.id} listing={listing} />
        ))}
      </ul>
    </Fragment>
  ));
}
