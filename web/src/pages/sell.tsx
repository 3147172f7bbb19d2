/** One's own listings, in all states. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useMe, vacationQuery } from '../api/queries';
import type { Listing, ListingPage } from '../api/types';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { Picture, Price } from '../ui/listing';
import { More } from '../ui/more';
import { Load, Message, Page } from '../ui/page';

const statuses = ['', 'published', 'draft', 'paused', 'sold_out', 'closed'] as const;

export default function Sell() {
  const t = useTexts();
  const isSeller = !!useMe()?.capabilities.includes('seller');
  const isAway = useQuery({ ...vacationQuery, enabled: isSeller }).data?.status === 'away';
  const [address] = useSearchParams();
  const status = statuses.find((one) => one === address.get('status')) ?? '';
  const query = useInfiniteQuery({
    queryKey: ['my listings', status],
    queryFn: ({ pageParam }): Promise<ListingPage> =>
      bodyOf(
        api.GET('/v1/me/listings', {
          params: { query: { status: status || undefined, cursor: pageParam || undefined } },
        }),
      ),
    initialPageParam: '',
    getNextPageParam: (last) => (last.page.has_more ? last.page.next_cursor : undefined),
  });
  return (
    <Page title={t.sell.title} width="medium">
      <div className="toolbar">
        <Link className="button primary" to="/sell/new">
          <Icon name="sell" />
          {t.sell.new}
        </Link>
        <Link className="button secondary" to="/sell/payouts">
          {t.payouts.title}
        </Link>
        {isSeller && (
          <>
            <Link className="button secondary" to="/sell/campaigns">
              {t.ads.title}
            </Link>
            <Link className="button secondary" to="/sell/import">
              {t.imports.title}
            </Link>
            <Link className="button secondary" to="/sell/coupons">
              {t.coupons.title}
            </Link>
            <Link className="button secondary" to="/sell/vacation">
              {isAway ? t.vacation.isOn : t.vacation.title}
            </Link>
          </>
        )}
        <Link className="button secondary" to="/sell/integration">
          {t.webhooks.title}
        </Link>
      </div>
      <nav aria-label={t.sell.status}>
        <ul className="chips">
          {statuses.map((one) => (
            <li key={one}>
              <Link
                className="chip"
                to={one ? `/sell?status=${one}` : '/sell'}
                aria-current={one === status ? 'true' : undefined}
              >
                {one ? t.sell.statuses[one] : t.sell.all}
              </Link>
            </li>
          ))}
        </ul>
      </nav>
      <Load query={{ ...query, data: query.data?.pages.flatMap((page) => page.data) }}>
        {(listings) =>
          listings.length === 0 ? (
            <Message
              icon="sell"
              title={status ? t.sell.noneOfStatus : t.sell.none}
              text={status ? '' : t.sell.noneText}
            />
          ) : (
            <ul className="rows">
              {listings.map((listing) => (
                <ListingRow key={listing.id} listing={listing} />
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </Page>
  );
}

function ListingRow({ listing }: { listing: Listing }) {
  const t = useTexts();
  return (
    <li>
      <Link className="row" to={`/sell/${listing.id}`}>
        <Picture category={listing.category} id={listing.id} images={listing.images} />
        <span className="row-text">
          <strong>{listing.title}</strong>
          <span className="quiet">
            {t.sell.statuses[listing.status]}
            {listing.quantity > 1 && ` · ${t.sell.stock(listing.available, listing.quantity)}`}
          </span>
        </span>
        <Price price={listing.price} />
      </Link>
    </li>
  );
}
