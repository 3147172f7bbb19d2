/** One listing: its picture, price and stock, which follow the market live; buying; questions. */
import './listing.css';

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { Link, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { listingsQuery, useListing, useMe } from '../api/queries';
import { noteSeen } from '../api/recently_seen';
import type { Listing } from '../api/types';
import { Bidding } from '../auctions/bidding';
import { AuctionDetails } from '../auctions/history';
import { OwnAuction } from '../auctions/seller_steps';
import { availabilityText } from '../auctions/state_texts';
import { pathTo, translate } from '../market/storefront';
import { formatDate, formatMoney } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { isAgreed, useOpenOffer } from '../trade/offer_query';
import { ProductSafety, SellerBusiness } from '../trade/seller_kind';
import { ListingCard, Price } from '../ui/listing';
import { ModerateLink, ReportButton } from '../ui/moderation';
import { useNearScreen } from '../ui/near_screen';
import { notify } from '../ui/notices';
import { Load, Loading, Page, PageHeading } from '../ui/page';
import { Questions } from './questions';
import { RecentlySeen } from './recently_seen';
import { ReviewList } from '../ui/reviews';
import { Heart } from '../ui/wishes';
import { ListingTotal } from '../trade/quote';
import { categoryPath } from './addresses';
import { categoryName, findOfferedCategory } from './category';
import { adStateOf } from './classified';
import { filledFields, formatValue } from './fields';
import { AskSeller, Buying, Contact } from './listing_buying';
import { ListingDelivery } from './listing_delivery';
import { Gallery } from './listing_gallery';
import { SellerCard } from './listing_seller';
import { ShareButton } from './listing_share';
import { OwnListingTools } from './own_listing_tools';

export default function ListingPage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useListing(id);
  return (
    <Page title={query.data?.title ?? t.listing.listing} ownHeading={!!query.data}>
      <Load query={query} ghost={<ListingGhost />}>
        {(listing) => (
          <>
            <ListingDetails key={listing.id} listing={listing} />
            <RelatedListings key={`related ${listing.id}`} listing={listing} />
          </>
        )}
      </Load>
    </Page>
  );
}

const ListingGhost = () => (
  <div className="listing">
    <Loading shape="block" count={1} />
    <Loading count={4} />
  </div>
);

function ListingDetails({ listing }: { listing: Listing }) {
  const me = useMe();
  const isOwn = me?.id === listing.seller_id;
  const [firstAmount] = useState(listing.buyer_price.amount);
  const [wanted, setQuantity] = useState(1);
  const quantity = Math.max(1, Math.min(wanted, listing.available));
  const hasFixedPrice = !listing.classified && !listing.auction;
  const hasTotal = !isOwn && hasFixedPrice && listing.status === 'published' && listing.available > 0;
  const canAct = !isOwn && !listing.is_unavailable;
  const [scrolledTo, setScrolledTo] = useState(0);
  const shown = Math.min(scrolledTo, (listing.images?.length ?? 0) - 1);
  useAnnouncedPrice(listing);
  useEffect(() => noteSeen(listing.id), [listing.id]);
  return (
    <article className="listing">
      <Gallery listing={listing} shown={shown} onShown={setScrolledTo} />
      <div className="listing-main">
        <div className="listing-head">
          <PageHeading>{listing.title}</PageHeading>
          <div className={`price-and-heart ${listing.buyer_price.amount === firstAmount ? '' : 'changed'}`}>
            <Price key={listing.buyer_price.amount} price={listing.buyer_price} size="large" />
            {!isOwn && <ShareButton listing={listing} />}
            <Heart listing={listing} />
          </div>

          {isOwn && listing.auction && <OwnAuction listing={listing} />}
          {isOwn && <OwnListingTools listing={listing} />}
          <Facts listing={listing} />
          <div className="listing-terms">
            {hasTotal && <ListingTotal listing={listing} quantity={quantity} />}
            <BuyerFee listing={listing} />
            <Availability listing={listing} />
          </div>
        </div>
        <SellerCard listing={listing}>{canAct && !listing.classified && <AskSeller listing={listing} />}</SellerCard>
        {canAct && listing.classified && <Contact listing={listing} />}
        {canAct && listing.auction && <Bidding listing={listing} />}
        {canAct && hasFixedPrice && <Buying listing={listing} quantity={quantity} setQuantity={setQuantity} />}
        {listing.description && <p className="description">{listing.description}</p>}
        <ProductSafety listing={listing} />
        <SellerBusiness seller={listing.seller_id} />
        <SmallPrint listing={listing} isOwn={isOwn} picture={listing.images?.[shown]} />
        {listing.auction && <AuctionDetails listing={listing} />}
        {!listing.classified && <ListingDelivery listing={listing} />}
        <ReviewsAndQuestions listing={listing} isOwn={isOwn} />
      </div>
    </article>
  );
}

function Facts({ listing }: { listing: Listing }) {
  const t = useTexts();
  return (
    <dl className="facts">
      <div>
        <dt>{t.listing.condition}</dt>
        <dd>{t.conditions[listing.condition]}</dd>
      </div>
      {filledFields(listing).map(({ field, value }) => (
        <div key={field.id}>
          <dt>{translate(field.names)}</dt>
          <dd>{formatValue(field, value)}</dd>
        </div>
      ))}
    </dl>
  );
}

function SmallPrint({ listing, isOwn, picture }: { listing: Listing; isOwn: boolean; picture?: string }) {
  const t = useTexts();
  return (
    <div className="small-print">
      <Crumbs category={listing.category} />
      {listing.published_at && <p>{`${t.listing.since} ${formatDate(listing.published_at)}`}</p>}
      {!isOwn && (
        <p>
          <ReportButton target={listing.id} label={t.moderation.reportListing} />
          {picture && ' · '}
          {picture && <ReportButton target={picture} label={t.moderation.reportPicture} />}
          <ModerateLink target={listing.id} />
        </p>
      )}
    </div>
  );
}

/** The category after its ancestors. Only those that the shop still offers are links. */
function Crumbs({ category }: { category: string }) {
  const t = useTexts();
  const ids = new Set([...pathTo(category).map(({ id }) => id), category]);
  return (
    <nav className="crumbs" aria-label={t.browse.categories}>
      {[...ids].map((id) => (
        <span key={id}>
          {findOfferedCategory(id) ? <Link to={categoryPath(id)}>{categoryName(id)}</Link> : categoryName(id)}
        </span>
      ))}
    </nav>
  );
}

function BuyerFee({ listing: { price, buyer_price } }: { listing: Listing }) {
  const t = useTexts();
  const fee = { ...price, amount: buyer_price.amount - price.amount };
  if (fee.amount === 0) return null;
  return <p className="quiet">{t.fees.included({ price: formatMoney(price), fee: formatMoney(fee) })}</p>;
}

/** The reviews have no element until they are loaded, so the position of the questions decides for both. */
function ReviewsAndQuestions({ listing, isOwn }: { listing: Listing; isOwn: boolean }) {
  const t = useTexts();
  const [ref, isNear] = useNearScreen();
  // A listing that is not published may have no questions, and only the response shows that.
  const enabled = isNear || listing.status !== 'published';
  return (
    <>
      <ReviewList id={listing.id} enabled={enabled}>
        {t.reviews.title}
      </ReviewList>
      <Questions ref={ref} listing={listing} isOwn={isOwn} enabled={enabled} />
    </>
  );
}

function RelatedListings({ listing }: { listing: Listing }) {
  const [ref, isNear] = useNearScreen();
  return (
    <div ref={ref} className="related-listings">
      <MoreOfSeller listing={listing} enabled={isNear} />
      <SimilarListings id={listing.id} enabled={isNear} />
      <RecentlySeen except={listing.id} count={4} enabled={isNear} />
    </div>
  );
}

/** Some other things of the same seller. */
function MoreOfSeller({ listing, enabled }: { listing: Listing; enabled: boolean }) {
  const t = useTexts();
  const query = useInfiniteQuery({ ...listingsQuery({ seller_id: listing.seller_id }), enabled });
  const others = query.data?.pages[0]?.data.filter((one) => one.id !== listing.id).slice(0, 4) ?? [];
  if (others.length === 0) return null;
  return (
    <section className="more-of-seller" aria-labelledby="more">
      <h2 id="more">
        <Link to={`/people/${listing.seller_id}`}>{t.listing.moreOf({ name: listing.seller.display_name })}</Link>
      </h2>
      <ul className="cards">
        {others.map((one) => (
          <ListingCard key={one.id} listing={{ ...one, seller: undefined }} />
        ))}
      </ul>
    </section>
  );
}

function SimilarListings({ id, enabled }: { id: string; enabled: boolean }) {
  const t = useTexts();
  const { data } = useQuery({
    queryKey: ['listings', 'similar', id],
    queryFn: () => bodyOf(api.GET('/v1/listings/{id}/similar', { params: { path: { id }, query: { limit: 4 } } })),
    enabled,
  });
  if (!data?.hits.length) return null;
  return (
    <section className="more-of-seller" aria-labelledby="similar">
      <h2 id="similar">{t.browse.similar}</h2>
      <ul className="cards">
        {data.hits.map((one) => (
          <ListingCard key={one.id} listing={{ ...one, seller: undefined, snippet: [] }} />
        ))}
      </ul>
    </section>
  );
}

function useAnnouncedPrice({ buyer_price: price, auction }: Listing) {
  const t = useTexts();
  const shown = useRef(price.amount);
  useEffect(() => {
    if (shown.current !== price.amount && !auction) notify(t.listing.priceChanged({ price: formatMoney(price) }));
    shown.current = price.amount;
  }, [price, auction, t]);
}

function Availability({ listing }: { listing: Listing }) {
  const t = useTexts();
  const { status, available, classified } = listing;
  const adState = adStateOf(listing);
  const isOnSale = status === 'published' && available > 0 && !adState;
  const { data: offer, isLoading } = useOpenOffer(listing);
  const text = () => {
    if (listing.is_unavailable) return t.listing.unavailable;
    if (offer && isAgreed(offer)) return t.listing.agreed;
    const ofAuction = availabilityText(t, listing);
    if (ofAuction) return ofAuction;
    if (adState) return t.classified.states[adState];
    if (listing.is_seller_away) return t.listing.sellerAway;
    if (status !== 'published') return textOf(t.listing.statuses, status);
    if (available === 0 && isLoading) return t.listing.checking; // it may be reserved for this very person
    return classified ? t.classified.states.available : t.listing.available({ count: available });
  };
  return (
    <p className={`availability ${isOnSale ? '' : 'off'}`} role="status">
      {text()}
    </p>
  );
}
