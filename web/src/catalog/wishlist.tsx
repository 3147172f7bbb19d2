/** The listings that a person has saved, with the price below which each one alerts. */
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import type { WishPage } from '../api/types';
import { formatMoney, moneyForField } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { Picture, Price } from '../ui/listing';
import { moneyIn } from '../ui/forms/money_field';
import { Message, Page } from '../ui/page';
import { RecentlySeen } from './recently_seen';
import { Rows, usePages } from '../ui/rows';
import { Heart, WishTabs } from '../ui/wishes';

export default function Wishlist() {
  const t = useTexts();
  const query = usePages(['wishes', 'list'], (cursor): Promise<WishPage> =>
    bodyOf(api.GET('/v1/me/wishlist', { params: { query: { cursor } } })),
  );
  return (
    <Page title={t.wishes.title} width="medium">
      <WishTabs current="things" />
      <Rows
        query={query}
        none={
          <Message icon="heart" title={t.wishes.none} text={t.wishes.noneText}>
            <Link className="button primary" to="/">
              {t.actions.browse}
            </Link>
          </Message>
        }
      >
        {(wish) => <Wish key={wish.listing_id} wish={wish} />}
      </Rows>
      <RecentlySeen />
    </Page>
  );
}

function Wish({ wish }: { wish: WishPage['data'][number] }) {
  const t = useTexts();
  const [isEditing, setEditing] = useState(false);
  const { listing, listing_id, added_price } = wish;
  const added = wish.added_buyer_price ?? added_price;
  const price = listing?.buyer_price ?? listing?.price;
  const title = listing?.title ?? wish.title;
  const limit = wish.alert.price_below;
  async function saveAlert(values: Record<string, string>) {
    const alert = values.alert ? { price_below: moneyIn(values, 'alert', added_price.currency) } : {};
    await bodyOf(api.PUT('/v1/me/wishlist/{listing_id}', { params: { path: { listing_id } }, body: { alert } }));
    await reload('wishes', 'list');
    setEditing(false);
  }
  return (
    <li className="wish">
      <div className="row">
        <Picture category={listing?.category ?? 'other'} id={listing_id} images={listing?.images} />
        <div className="row-text">
          <strong>{listing ? <Link to={`/listings/${listing_id}`}>{title}</Link> : title}</strong>
          <span className="quiet">
            {listing?.status === 'published'
              ? t.listing.available({ count: listing.available })
              : textOf(t.listing.statuses, listing?.status ?? 'removed')}
            {price && price.amount !== added.amount && ` · ${t.wishes.was({ price: formatMoney(added) })}`}
          </span>
          {listing && (
            <Button kind="plain" aria-expanded={isEditing} onPress={() => setEditing(!isEditing)}>
              {limit ? t.wishes.alertsBelow({ price: formatMoney(limit) }) : t.wishes.setLimit}
            </Button>
          )}
        </div>
        <div className="wish-end">
          {price && <Price price={price} />}
          <Heart listing={{ id: listing_id, title }} />
        </div>
      </div>
      {isEditing && (
        <Form submit={t.actions.save} onSubmit={saveAlert}>
          <Field
            name="alert"
            label={t.wishes.limit}
            hint={t.wishes.limitHint}
            inputMode="decimal"
            autoFocus
            defaultValue={limit ? moneyForField(limit) : ''}
          />
        </Form>
      )}
    </li>
  );
}
