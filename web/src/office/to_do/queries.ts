/** The work that waits for the viewer. The keys start with `desk`, so a decision loads them again. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useLocation } from 'react-router';

import { api, bodyOf } from '../../api/client';
import type { paths } from '../../api/schema';

type Filter = NonNullable<paths['/v1/admin/to-do']['get']['parameters']['query']>;

const loadWork = (query: Filter) => bodyOf(api.GET('/v1/admin/to-do', { params: { query } }));
export type WorkRow = Awaited<ReturnType<typeof loadWork>>['data'][number];

const refreshed = { staleTime: 0, gcTime: 0, refetchInterval: 30_000 };

export const useWork = (filter: Filter) =>
  useQuery({ queryKey: ['desk', 'to do', filter], queryFn: () => loadWork(filter), ...refreshed });

/** Counts again on each page, because the page before may have ended a row. */
export function useWorkCounts() {
  return useQuery({
    queryKey: ['desk', 'to do counts', useLocation().pathname],
    queryFn: async () => (await loadWork({ limit: 1 })).counts,
    placeholderData: keepPreviousData,
    ...refreshed,
  });
}
