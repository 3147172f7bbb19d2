/** A listing in lists: picture, price sticker, title, condition and seller. */
import { Link } from 'react-router';

import type { Hit, Listing } from '../api/types';
import { progressText } from '../auctions/progress';
import { listingPath } from '../catalog/addresses';
import { cardValues } from '../catalog/fields';
import { formatMoney, type Money } from '../texts/format';
import { useTexts } from '../texts/language';
import { drawingOf } from './drawings';
import { Photo } from './photo';
import { useAdReports } from './sponsored';
import { Rating } from './rating';
import { Heart } from './wishes';

/** A number that is always the same for the same listing. */
function hash(id: string): number {
  return [...id].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 65521, 7);
}

export const tintOf = (id: string) => `tint-${hash(id) % 8}`;

interface PictureProps {
  category: string;
  id: string;
  images?: string[] | null;
  sizes?: string;
  /** Written on the drawing, so that nobody takes it for the thing. */
  drawingNote?: string;
}

/** A listing's first picture, or else the drawing of its category on a colour that belongs to the listing. */
export function Picture({ category, id, images, sizes = '5rem', drawingNote }: PictureProps) {
  return (
    <span
      className={`picture ${tintOf(id)} ${hash(id) % 3 ? '' : 'mirrored'}`}
      data-note={images?.length ? undefined : drawingNote}
    >
      <Photo id={images?.[0]} sizes={sizes}>
        <img src={drawingOf(category)} alt="" width="240" height="240" loading="lazy" />
      </Photo>
    </span>
  );
}

export function Price({ price, size = 'small' }: { price: Money; size?: 'small' | 'large' }) {
  const t = useTexts();
  return <span className={`sticker ${size}`}>{price.amount === 0 ? t.listing.free : formatMoney(price, 'short')}</span>;
}

/** A little less than a card's width on a phone, so that a screen of triple density gets the file of 480 pixels. */
const cardSizes = '(max-width: 30rem) 10rem, 18rem';

type CardListing = Omit<Listing | Hit, 'seller'> &
  Partial<Omit<Hit, 'published_at' | 'images'> & Pick<Listing, 'classified'>>;

export function ListingCard({ listing }: { listing: CardListing }) {
  const t = useTexts();
  const { snippet = [], distance_m } = listing;
  const adReports = useAdReports(listing.ad_token);
  const marked = snippet.map(({ text, highlighted }, index) => (highlighted ? <mark key={index}>{text}</mark> : text));
  const isTitleMarked = snippet.map(({ text }) => text).join('') === listing.title;
  const values = cardValues(listing);
  const isReserved = listing.reserved ?? listing.classified?.mark === 'reserved';
  const paid = listing.featured ? t.ads.featured : listing.sponsored ? t.ads.sponsored : listing.bumped && t.ads.bumped;
  const labels = [paid, isReserved && t.classified.states.reserved].filter(Boolean);
  const place = [
    typeof distance_m === 'number' && t.browse.away({ km: Math.round(distance_m / 1000) }),
    listing.location?.place,
  ].filter(Boolean);
  return (
    <li className="card">
      <Link to={listingPath(listing)} {...adReports}>
        {labels.length > 0 && <span className="card-label">{labels.join(' · ')}</span>}
        <Picture
          category={listing.category}
          id={listing.id}
          images={listing.images}
          sizes={cardSizes}
          drawingNote={t.listing.noPhoto}
        />
        <Price price={listing.buyer_price} />
        <h2>{isTitleMarked ? marked : listing.title}</h2>
        {listing.auction && <p className="card-auction">{progressText(t, listing.auction)}</p>}
        {values.length > 0 && <p className="card-values">{values.join(' · ')}</p>}
        <p>
          {t.conditions[listing.condition]}
          {listing.seller && ` · ${listing.seller.display_name}`}
        </p>
        <p>
          <Rating of={listing.seller?.rating} />
          {listing.seller?.rating && place.length > 0 && ' · '}
          {place.join(' · ')}
        </p>
        {marked.length > 0 && !isTitleMarked && <p className="snippet">{marked}</p>}
      </Link>
      <Heart listing={listing} />
    </li>
  );
}
