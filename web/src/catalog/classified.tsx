/** Classified ads: what they say in place of a status, and what their seller can do with them. */
import { api, bodyOf, serverNow } from '../api/client';
import type { Listing } from '../api/types';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { ProblemNote } from '../ui/problem';

const marks = ['available', 'reserved', 'sold'] as const;

/** Returns the state of an ad if it says more than the listing's status: a sold or expired ad is merely paused. */
export function adStateOf({ classified, status }: Listing): 'reserved' | 'sold' | 'expired' | undefined {
  if (!classified) return undefined;
  if (status === 'published') return classified.mark === 'reserved' ? 'reserved' : undefined;
  if (status !== 'paused') return undefined;
  if (classified.mark === 'sold') return 'sold';
  return classified.expires_at && Date.parse(classified.expires_at) <= serverNow() ? 'expired' : undefined;
}

export function AdActions({ listing, onChange }: { listing: Listing; onChange: (changed: Listing) => void }) {
  const t = useTexts().classified;
  const params = { path: { id: listing.id } };
  const mark = useAction(async (mark: (typeof marks)[number]) =>
    onChange(await bodyOf(api.POST('/v1/listings/{id}/mark', { params, body: { mark } }))),
  );
  const renew = useAction(async () => onChange(await bodyOf(api.POST('/v1/listings/{id}/renew', { params }))));
  const { classified, allowed_actions, status } = listing;
  if (!classified) return null;
  const state = adStateOf(listing);
  return (
    <>
      {allowed_actions.includes('mark') && (
        <div className="buttons" role="group" aria-label={t.markAs}>
          {marks.map((one) => (
            <button
              key={one}
              type="button"
              className="chip"
              aria-pressed={one === classified.mark}
              onClick={() => mark.run(one)}
            >
              {t.states[one]}
            </button>
          ))}
        </div>
      )}
      {status === 'published' && classified.expires_at && (
        <p className="quiet" aria-live="polite">
          {t.expires({ date: formatDate(classified.expires_at) })}
        </p>
      )}
      {allowed_actions.includes('renew') && state !== 'sold' && (
        <Button
          kind={state === 'expired' ? 'primary' : 'secondary'}
          isPending={renew.isPending}
          onPress={() => renew.run()}
        >
          {t.renew}
        </Button>
      )}
      <ProblemNote error={mark.error ?? renew.error} />
    </>
  );
}
