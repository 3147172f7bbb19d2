/** The extras for the listing in the address. Without one: the passes, and the seller's purchases. */
import '../ui/account.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useListing } from '../api/queries';
import type { Listing } from '../api/types';
import { useStorefront } from '../market/storefront';
import { useToolTexts } from '../texts/tool_texts';
import { NotFound } from '../ui/not_found';
import { BackLink, Load, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { extraFacts, extraName } from './names';
import { OrderForm } from './order_form';

export default function OffersPage() {
  const listingId = useSearchParams()[0].get('listing');
  if (!useStorefront().extras) return <NotFound />;
  return listingId ? <ForListing id={listingId} /> : <ForSeller />;
}

function ForListing({ id }: { id: string }) {
  const t = useToolTexts();
  const query = useListing(id);
  const back = <BackLink to={`/sell/${id}`} name={query.data?.title ?? t.listing.listing} />;
  return (
    <Page title={t.extras.title} width="narrow" above={back}>
      {query.data?.extras?.is_fee_due && <p>{t.extras.feeDue}</p>}
      <Load query={query}>{(listing) => <Offers listing={listing} />}</Load>
      <Link to="/ranking">{t.browse.howRanked}</Link>
    </Page>
  );
}

function ForSeller() {
  const t = useToolTexts();
  const query = usePages(['extras'], (cursor) => bodyOf(api.GET('/v1/extras', { params: { query: { cursor } } })));
  const hasPasses = useStorefront().extras?.prices.some(({ pass }) => pass);
  return (
    <Page title={t.extras.title} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <p className="quiet">{t.extras.intro}</p>
      {hasPasses && <Offers />}
      <section aria-labelledby="purchases">
        <h2 id="purchases">{t.extras.purchases}</h2>
        <Rows query={query} none={t.extras.none}>
          {(extra) => (
            <li key={extra.id}>
              <Link className="row" to={`/sell/extras/${extra.id}`}>
                <span className="row-text">
                  <strong>{extraName(t, extra)}</strong>
                  <span className="quiet">{extraFacts(t, extra)}</span>
                </span>
              </Link>
            </li>
          )}
        </Rows>
      </section>
    </Page>
  );
}

function Offers({ listing }: { listing?: Listing }) {
  const query = useQuery({
    queryKey: ['extra offers', listing?.id],
    queryFn: () => bodyOf(api.GET('/v1/extras/offers', { params: { query: { listing_id: listing?.id } } })),
    gcTime: 0,
  });
  // The server sells the fee for any draft, but the seller may still have a free listing.
  const isFeeDue = listing?.extras?.is_fee_due;
  return (
    <Load query={query}>
      {({ items, earnings }) => (
        <OrderForm
          items={items.filter(({ kind }) => kind !== 'listing_fee' || isFeeDue)}
          earnings={earnings}
          listing={listing}
        />
      )}
    </Load>
  );
}
