/** The seller's card on the page of a listing. gateway/pages/listing_page.cpp writes the same markup. */
import type { ReactNode } from 'react';
import { Link } from 'react-router';

import type { Listing } from '../api/types';
import { PersonMark } from '../community/marks';
import { useTexts } from '../texts/language';
import { SellerNote } from '../trade/seller_kind';
import { Avatar } from '../ui/avatar';
import { Rating } from '../ui/rating';

export function SellerCard({ listing, children }: { listing: Listing; children: ReactNode }) {
  const t = useTexts();
  const { seller_id: id, seller, location, classified } = listing;
  return (
    <section className="seller-card" aria-label={t.listing.seller}>
      <Avatar id={id} name={seller.display_name} />
      <div className="seller-name">
        <Link to={`/people/${id}`}>{seller.display_name}</Link>
        <p>
          <Rating of={seller.rating} />
          {location?.place && <span>{location.place}</span>}
          <PersonMark id={id} />
        </p>
      </div>
      {children}
      <SellerNote seller={id} hasReturns={!classified} />
    </section>
  );
}
