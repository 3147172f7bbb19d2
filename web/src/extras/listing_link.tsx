import { Link } from 'react-router';

import type { Listing } from '../api/types';
import { useStorefront } from '../market/storefront';
import { formatDeadline } from '../texts/format';
import { useTexts } from '../texts/language';

/** Leads the seller to the extras of a listing, if its category has prices. */
export function ExtrasLink({ listing }: { listing: Listing }) {
  const t = useTexts().extras;
  const hasPrices = useStorefront().extras?.prices.some(
    ({ category }) => !category || `${listing.category}.`.startsWith(`${category}.`),
  );
  const until = listing.extras?.featured_until;
  return (
    <>
      {until && <p className="quiet">{t.featuredUntil({ date: formatDeadline(until) })}</p>}
      {hasPrices && (listing.status === 'published' || listing.allowed_actions.includes('edit')) && (
        <Link className="button secondary" to={`/sell/extras?listing=${listing.id}`}>
          {t.buy}
        </Link>
      )}
    </>
  );
}
