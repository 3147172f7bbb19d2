/** The moderator's desk: one claimed case at a time, above the queue. A decision brings the next case. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import type { Case } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { Failure, Load, Message } from '../ui/page';
import { StaffPage } from '../ui/staff';
import { CaseQueue, QueueCounts } from './case_queue';
import { claim, ClaimedCase, isTaken } from './claimed_case';

/** Claims the most urgent case that was not skipped. Returns null if there is none. */
async function claimNext(skipped: Set<string>): Promise<Case | null> {
  const query = { status: 'available', limit: Math.min(skipped.size + 5, 100) } as const;
  for (const { id, allowed_decisions } of (await bodyOf(api.GET('/v1/admin/cases', { params: { query } }))).data) {
    if (skipped.has(id) || allowed_decisions.length === 0) continue;
    try {
      return await claim(id);
    } catch (error) {
      if (!isTaken(error)) throw error;
    }
  }
  return null;
}

export default function CaseDesk() {
  const t = useToolTexts().moderation;
  const [skipped] = useState(() => new Set<string>());
  // The shown case never changes by itself: a key must not decide a case that the moderator has not read.
  const query = useQuery({
    queryKey: ['claimed case'],
    queryFn: () => claimNext(skipped),
    staleTime: Infinity,
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data ? false : 2000),
  });
  return (
    <StaffPage title={t.queue} width="wide">
      <QueueCounts />
      {query.error ? (
        <Failure error={query.error} onRetry={() => void query.refetch()} />
      ) : (
        <Load query={query}>
          {(shown) =>
            shown ? (
              <ClaimedCase
                key={shown.id + shown.version}
                shown={shown}
                onSkip={() => skipped.add(shown.id)}
                onDone={query.refetch}
              />
            ) : (
              <Message icon="check" title={t.queueEmpty} />
            )
          }
        </Load>
      )}
      <CaseQueue />
    </StaffPage>
  );
}
