import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';

import { More } from './more';
import { Load } from './page';

interface PagedRowsProps<Item> {
  queryKey: string[];
  load: (query: { cursor?: string }) => Promise<{ data: Item[]; page: { next_cursor?: string | null } }>;
  empty: string;
  children: (item: Item) => ReactNode;
}

/** A list of the API that has no live messages, and is polled instead. */
export function PagedRows<Item extends { id: string }>({ queryKey, load, empty, children }: PagedRowsProps<Item>) {
  const query = useInfiniteQuery({
    queryKey,
    queryFn: ({ pageParam }) => load({ cursor: pageParam || undefined }),
    initialPageParam: '',
    getNextPageParam: (last) => last.page.next_cursor,
    staleTime: 0,
    refetchInterval: 5000,
  });
  return (
    <>
      <Load query={{ ...query, data: query.data?.pages.flatMap((page) => page.data) }}>
        {(items) =>
          items.length === 0 ? (
            <p className="quiet">{empty}</p>
          ) : (
            <ul className="rows">
              {items.map((item) => (
                <li key={item.id}>{children(item)}</li>
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}
