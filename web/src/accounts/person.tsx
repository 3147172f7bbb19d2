/** A person as others see them, with what they sell. */
import './person.css';

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { absenceQuery, listingsQuery, personQuery, useFirstCursor, useMe } from '../api/queries';
import { PersonMark } from '../community/marks';
import { useStorefront } from '../market/storefront';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { BundleLink } from '../trade/bundle_link';
import { SellerBusiness, SellerNote } from '../trade/seller_kind';
import { Avatar } from '../ui/avatar';
import { ListingCard } from '../ui/listing';
import { BlockButton, ReportButton } from '../ui/moderation';
import { More } from '../ui/more';
import { Load, Loading, Page, PageHeading } from '../ui/page';
import { Rating } from '../ui/rating';
import { ReviewList } from '../ui/reviews';
import { Verified } from './verified';
import { Follow } from '../ui/wishes';

export default function Person() {
  const t = useTexts();
  const me = useMe();
  const { id = '' } = useParams();
  const { duties, has_checkout } = useStorefront();
  const person = useQuery(personQuery(id));
  const listings = useInfiniteQuery(listingsQuery({ seller_id: id }, useFirstCursor()));
  const mayBeAway = !!person.data?.seller && listings.data?.pages[0]?.data.length === 0;
  const absence = useQuery({ ...absenceQuery(id), enabled: mayBeAway });
  const isAway = mayBeAway && absence.data?.is_away;
  const sales = useQuery({
    queryKey: ['sales count', id],
    queryFn: () => bodyOf(api.GET('/v1/users/{id}/sales', { params: { path: { id } } })),
    enabled: !!person.data?.seller,
  }).data;
  const place = listings.data?.pages[0]?.data.find(({ location }) => location?.place)?.location?.place;
  return (
    <Page title={person.data?.display_name ?? t.person.title} ownHeading={!!person.data}>
      <Load query={person}>
        {({ display_name, verification, created_at, seller, rating, buyer_rating }) => (
          <>
            <header className="person profile">
              <Avatar id={id} name={display_name} />
              <div>
                <PageHeading>{display_name}</PageHeading>
                <p className="profile-figures">
                  {rating && (
                    <a href="#reviews">
                      <Rating of={rating} />
                    </a>
                  )}
                  {!!sales?.count && <span>{t.person.sales(sales)}</span>}
                  {place && <span>{place}</span>}
                </p>
              </div>
              {seller && <Follow seller={id} />}
              <div className="profile-marks">
                <PersonMark id={id} />
                <p>{t.person.since({ date: formatDate(created_at, { month: 'long', year: 'numeric' }) })}</p>
                <Verified {...verification} />
              </div>
            </header>
            {isAway && <p className="away">{t.person.away({ name: display_name })}</p>}
            <Load
              query={{ ...listings, data: listings.data?.pages.flatMap((page) => page.data) }}
              ghost={<Loading shape="card" count={4} />}
            >
              {(data) =>
                data.length === 0 ? (
                  !isAway &&
                  !absence.isLoading && <p className="quiet">{t.person.sellsNothing({ name: display_name })}</p>
                ) : (
                  <>
                    {me?.id !== id && data.filter((one) => !one.classified).length > 1 && <BundleLink seller={id} />}
                    <ul className="cards">
                      {data.map((listing) => (
                        <ListingCard key={listing.id} listing={{ ...listing, seller: undefined }} />
                      ))}
                    </ul>
                  </>
                )
              }
            </Load>
            <More query={listings} isManual />
            <div id="reviews" className="profile-end">
              <ReviewList id={id} role="seller">
                {t.reviews.asSeller}
                <Rating of={rating} />
              </ReviewList>
              <ReviewList id={id} role="buyer">
                {t.reviews.asBuyer}
                <Rating of={buyer_rating} />
              </ReviewList>
              {seller && duties.seller_kinds.on && (
                <div className="seller-kind">
                  <SellerNote seller={id} hasReturns={has_checkout} />
                  <SellerBusiness seller={id} />
                </div>
              )}
              {me?.id !== id && (
                <div className="buttons">
                  <ReportButton target={id} />
                  {person.data?.avatar && (
                    <ReportButton target={person.data.avatar} label={t.moderation.reportPicture} />
                  )}
                  <BlockButton id={id} />
                </div>
              )}
            </div>
          </>
        )}
      </Load>
    </Page>
  );
}
