import { useEffect, useRef } from 'react';

import { useTexts } from '../texts/language';
import { Button } from './button';

interface Pages {
  hasNextPage: boolean;
  isFetching: boolean;
  isFetchingNextPage: boolean;
  isFetchNextPageError: boolean;
  fetchNextPage: () => unknown;
}

/** Loads the next page of a list when its end comes near. The button remains for a page that could not be loaded. */
export function More({ query }: { query: Pages }) {
  const t = useTexts();
  const end = useRef<HTMLDivElement>(null);
  const { hasNextPage, isFetching, isFetchingNextPage, isFetchNextPageError, fetchNextPage } = query;
  // While a list from the server is loaded again for a signed-in person, its cursor is still a visitor's.
  const canLoad = hasNextPage && !isFetching && !isFetchNextPageError;
  useEffect(() => {
    if (!canLoad || !end.current) return;
    // A busy browser reports several changes at once, the latest one last.
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && fetchNextPage(), {
      rootMargin: '900px',
    });
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [canLoad, fetchNextPage]);
  if (!hasNextPage) return null;
  return (
    <div ref={end} className="more">
      <Button onPress={() => fetchNextPage()} isPending={isFetchingNextPage}>
        {t.states.more}
      </Button>
    </div>
  );
}
