/** One's own listing: its state and stock, its text, and who has asked what. */
import './sell_listing.css';

import { useInfiniteQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate, useParams } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { roomsQuery, useListing } from '../api/queries';
import { actingSecret } from '../api/session';
import type { Listing } from '../api/types';
import { AuctionSteps } from '../auctions/seller_steps';
import { sellerStateText } from '../auctions/state_texts';
import { ExtrasLink } from '../extras/listing_link';
import { textOf, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Form } from '../ui/forms/form';
import { WholeNumberField } from '../ui/forms/whole_number_field';
import { Picture, Price } from '../ui/listing';
import { listingPath } from './addresses';
import { AdActions, adStateOf } from './classified';
import { ListingForm } from './listing_form';
import { CaseNote } from '../ui/moderation';
import { More } from '../ui/more';
import { notify } from '../ui/notices';
import { Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Questions } from './questions';
import { RoomList } from '../ui/rooms';

const changes = ['publish', 'pause', 'resume', 'close'] as const;

export default function SellListing() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useListing(id);
  return (
    <Page title={query.data?.title ?? t.listing.listing}>
      <Load query={query} ghost={<Loading shape="block" count={2} />}>
        {(listing) => (
          <div className="two-columns">
            <div>
              <Edit key={listing.id} listing={listing} />
              <Questions listing={listing} isOwn />
              <Conversations listing={listing} />
            </div>
            <Status listing={listing} />
          </div>
        )}
      </Load>
    </Page>
  );
}

/** Returns a function that shows a changed listing everywhere. */
function useShow() {
  const client = useQueryClient();
  return (listing: Listing) => {
    client.setQueryData(['listing', listing.id], listing);
    void client.invalidateQueries({ queryKey: ['my listings'] });
    void client.invalidateQueries({ queryKey: ['listings'] });
  };
}

function Status({ listing }: { listing: Listing }) {
  const t = useTexts();
  const show = useShow();
  const navigate = useNavigate();
  const path = { id: listing.id };
  const [isRemoving, setRemoving] = useState(false);
  const change = useAction(async (action: (typeof changes)[number]) => {
    const changed = await bodyOf(api.POST(`/v1/listings/{id}/${action}`, { params: { path } }));
    show(changed);
    if (action !== 'publish' || changed.status !== 'published') return;
    notify(t.sell.published);
    navigate(listingPath(changed));
  });
  const remove = useAction(async () => {
    await bodyOf(api.DELETE('/v1/listings/{id}', { params: { path } }));
    navigate('/sell', { replace: true });
    notify(t.sell.removed);
  });
  const adState = adStateOf(listing);
  // The actions of an ad put a sold or expired one on sale again.
  const isAllowed = (action: string) => listing.allowed_actions.includes(action) && !(adState && action === 'resume');
  const can = (action: string) => isAllowed(action) && (!actingSecret() || action === 'pause');
  return (
    <aside className="summary own-listing" aria-label={t.sell.status}>
      <Picture category={listing.category} id={listing.id} images={listing.images} sizes="12rem" />
      <Price price={listing.price} />
      <p>
        <strong role="status">
          {sellerStateText(t, listing) ??
            (adState ? t.classified.states[adState] : textOf(t.sell.statuses, listing.status))}
        </strong>
        {!listing.classified && !listing.auction && (
          <span className="quiet">{t.sell.stock({ available: listing.available, quantity: listing.quantity })}</span>
        )}
      </p>
      {listing.case_id && (
        <CaseNote
          key={listing.version}
          id={listing.case_id}
          withText={['published', 'paused', 'sold_out'].includes(listing.status)}
        />
      )}
      {!actingSecret() && <AdActions listing={listing} onChange={show} />}
      <div className="buttons">
        {changes.filter(can).map((action) => (
          <Button
            key={action === 'close' ? action : 'toggle'} // one button pauses and resumes, so it keeps the focus
            kind={action === 'publish' || action === 'resume' ? 'primary' : 'secondary'}
            isPending={change.isPending && change.input === action}
            onPress={() => change.run(action)}
          >
            {t.sell.actions[action]}
          </Button>
        ))}
        <Link className="button secondary" to={`/listings/${listing.id}`}>
          {t.sell.view}
        </Link>
      </div>
      <ProblemNote error={change.error ?? remove.error} />
      {!actingSecret() && <ExtrasLink listing={listing} />}
      {!actingSecret() && <AuctionSteps listing={listing} />}
      {can('adjust_stock') && !listing.classified && !listing.auction && (
        <Form
          submit={t.sell.restock}
          isSecondary
          resets
          onSubmit={async ({ delta }) => {
            const params = { path, header: keyed };
            show(
              await bodyOf(api.POST('/v1/listings/{id}/stock-adjustments', { params, body: { delta: Number(delta) } })),
            );
          }}
        >
          <WholeNumberField
            name="delta"
            label={t.sell.moreStock}
            hint={t.sell.moreStockHint}
            isSigned
            defaultValue="1"
            isRequired
          />
        </Form>
      )}
      {can('remove') && (
        <Button
          kind="plain"
          isPending={remove.isPending}
          onPress={() => (isRemoving ? remove.run() : setRemoving(true))}
        >
          {isRemoving ? t.sell.reallyRemove : t.sell.remove}
        </Button>
      )}
    </aside>
  );
}

function Edit({ listing }: { listing: Listing }) {
  const t = useTexts();
  const show = useShow();
  const navigate = useNavigate();
  if (!listing.allowed_actions.includes('edit')) return null;
  return (
    <section aria-label={t.sell.details}>
      {listing.case_id && !['changes_requested', 'pending_review'].includes(listing.status) && (
        <p className="quiet">{t.moderation.replacesHeld}</p>
      )}
      {actingSecret() && <p className="form-note">{t.sell.readOnly}</p>}
      <fieldset className="listing-edit" disabled={!!actingSecret()}>
        <ListingForm
          listing={listing}
          submit={t.actions.save}
          onSubmit={async (body) => {
            const params = { path: { id: listing.id }, header: { 'If-Match': `"v${listing.version}"` } };
            const changed = await bodyOf(api.PATCH('/v1/listings/{id}', { params, body }));
            show(changed);
            if (listing.status !== 'pending_review') return notify(t.sell.saved);
            notify(changed.status === 'pending_review' ? t.sell.held : t.sell.published);
            if (changed.status === 'published') navigate(listingPath(changed));
          }}
        />
      </fieldset>
    </section>
  );
}

function Conversations({ listing }: { listing: Listing }) {
  const t = useTexts();
  const query = useInfiniteQuery(roomsQuery({ listing_id: listing.id }));
  const rooms = query.data?.pages.flatMap((page) => page.data);
  if (!rooms?.length) return null;
  return (
    <section aria-labelledby="conversations">
      <h2 id="conversations">{t.messages.title}</h2>
      <RoomList rooms={rooms} />
      <More query={query} />
    </section>
  );
}
