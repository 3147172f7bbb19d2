/** The part of a listing's page that only its seller sees. */
import { Link } from 'react-router';

import type { Listing } from '../api/types';
import { ExtrasLink } from '../extras/listing_link';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { ShareButton } from './listing_share';
import { useWishCounts, WishCount } from './wish_count';

export function OwnListingTools({ listing }: { listing: Listing }) {
  const t = useTexts();
  const wishes = useWishCounts([listing.id]);
  return (
    <>
      {listing.status !== 'draft' && (
        <div className="buy-bar">
          {listing.status === 'published' && <ShareButton listing={listing} hasLabel />}
          <Link className="button primary" to="/sell/new">
            {t.sell.another}
          </Link>
        </div>
      )}
      <div className="buttons">
        <Link className="button secondary" to={`/sell/${listing.id}`}>
          <Icon name="edit" />
          {t.listing.manage}
        </Link>
        <ExtrasLink listing={listing} />
        <WishCount count={wishes.get(listing.id)} />
      </div>
    </>
  );
}
