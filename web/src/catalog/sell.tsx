/** One's own listings, in all states, with a search and a selection for bulk changes. */
import './listing_form.css';
import './sell.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';

import { OwnTaxRequest } from '../accounting/tax_record';
import { api, bodyOf } from '../api/client';
import { useMe, vacationQuery } from '../api/queries';
import type { Listing, ListingPage } from '../api/types';
import { sellerStateText } from '../auctions/state_texts';
import { NextFeesNote } from '../market/next_fees_note';
import { TypedFilter } from '../office/filters';
import { textOf, useTexts } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { useDeclaration } from '../trade/seller_kind';
import { Icon } from '../ui/icons';
import { Picture, Price } from '../ui/listing';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { BulkBar } from './bulk/bulk_bar';
import { useSelection } from './bulk/selection';
import { adStateOf } from './classified';
import { SellTools } from './sell_tools';
import { useWishCounts, WishCount } from './wish_count';

const statuses = ['', 'published', 'draft', 'paused', 'expired', 'sold_out', 'closed'] as const;

export default function Sell() {
  const t = useToolTexts();
  const isSeller = !!useMe()?.capabilities.includes('seller');
  const declared = useDeclaration(useMe()?.id);
  const isAway = useQuery({ ...vacationQuery, enabled: isSeller }).data?.status === 'away';
  const [address, setAddress] = useSearchParams();
  const status = statuses.find((one) => one === address.get('status')) ?? '';
  const q = address.get('q') ?? '';
  const filter = { status: status || undefined, q: q || undefined };
  const query = usePages(['my listings', status, q], (cursor): Promise<ListingPage> =>
    bodyOf(api.GET('/v1/me/listings', { params: { query: { ...filter, cursor } } })),
  );
  const selection = useSelection(filter, address.get('select') === 'all');
  const hasListings = !!status || !!q || query.data?.length !== 0;
  const hasAds = status === 'expired' || !!query.data?.some(({ classified }) => classified);
  const addressOf = (changes: Record<string, string>) =>
    new URLSearchParams(Object.entries({ status, q, ...changes }).filter(([, value]) => value));
  const wishes = useWishCounts(query.data?.map(({ id }) => id) ?? []);
  return (
    <Page title={t.sell.title}>
      {isSeller && declared === null && (
        <div className="form-note warning kind-request">
          <p>{t.sellers.request}</p>
          <Link className="button secondary" to="/sell/kind">
            {t.sellers.answer}
          </Link>
        </div>
      )}
      <OwnTaxRequest />
      <NextFeesNote />
      {isAway && (
        <div className="form-note warning kind-request">
          <Link to="/sell/vacation">{t.vacation.isOn}</Link>
        </div>
      )}
      <div className="sell-overview">
        <div className="sell-actions">
          <Link className="button primary" to="/sell/new">
            <Icon name="sell" />
            {t.sell.new}
          </Link>
          <SellTools hasListings={hasListings} isAway={isAway} />
        </div>
        <div>
          <div role="search" className="sell-search" hidden={!hasListings}>
            <TypedFilter
              name="q"
              type="search"
              label={t.bulk.search}
              value={q}
              change={(name, value) => setAddress(addressOf({ [name]: value }), { replace: true })}
            />
          </div>
          <nav aria-label={t.sell.status} hidden={!hasListings}>
            <ul className="chips">
              {statuses.map((one) => (
                <li key={one} hidden={one === 'expired' && !hasAds}>
                  <Link
                    className="chip"
                    to={{ search: addressOf({ status: one }).toString() }}
                    aria-current={one === status ? 'true' : undefined}
                  >
                    {one === 'expired' ? t.classified.states.expired : one ? textOf(t.sell.statuses, one) : t.sell.all}
                  </Link>
                </li>
              ))}
            </ul>
          </nav>
          <BulkBar selection={selection} listings={query.data ?? []} />
          <Rows
            query={query}
            none={
              <Message
                icon="sell"
                title={hasListings ? t.sell.noneOfStatus : t.sell.none}
                text={hasListings ? '' : t.sell.noneText}
              />
            }
          >
            {(listing) => (
              <li key={listing.id} className="sell-row">
                {selection.isOpen && (
                  <label className="checkbox">
                    <input
                      type="checkbox"
                      aria-label={listing.title}
                      checked={selection.has(listing.id)}
                      onChange={() => selection.toggle(listing.id, query.data ?? [])}
                    />
                  </label>
                )}
                <ListingRow listing={listing} wishes={wishes.get(listing.id)} />
              </li>
            )}
          </Rows>
        </div>
      </div>
    </Page>
  );
}

function ListingRow({ listing, wishes }: { listing: Listing; wishes?: number }) {
  const t = useTexts();
  const adState = adStateOf(listing);
  return (
    <Link className="row" to={`/sell/${listing.id}`}>
      <Picture category={listing.category} id={listing.id} images={listing.images} />
      <span className="row-text">
        <strong>{listing.title}</strong>
        <span className="quiet sell-state">
          {sellerStateText(t, listing) ??
            (adState ? t.classified.states[adState] : textOf(t.sell.statuses, listing.status))}
          {listing.quantity > 1 && ` · ${t.sell.stock({ available: listing.available, quantity: listing.quantity })}`}
          {listing.sku && <span className="sell-sku">{listing.sku}</span>}
          <WishCount count={wishes} />
        </span>
      </span>
      <Price price={listing.price} />
    </Link>
  );
}
