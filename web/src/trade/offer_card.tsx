/** One offer with what can be done next, for the list of offers, a conversation and the page of a listing. */
import './offers.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { Offer } from '../api/types';
import { PersonMark } from '../community/marks';
import { limitsOf } from '../market/delivery_table';
import { useHomeCountry } from '../market/home_country';
import { translate, useStorefront } from '../market/storefront';
import { formatDeadline, formatMoney } from '../texts/format';
import { currentLanguage, textOf, type Texts, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { OfferForm } from '../ui/forms/offer_form';
import { LinePicture } from '../ui/line_picture';
import { Price } from '../ui/listing';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { OfferPayment } from './offer_payment';
import { isAgreed, offerQuery } from './offer_query';
import { offerQuote, type Quote, youPayText } from './quote';

export function OfferCard({ id, inThread }: { id: string; inThread?: boolean }) {
  const query = useQuery(offerQuery(id));
  return (
    <Load query={query} ghost={<Loading count={1} />}>
      {(offer) => <OfferDetails offer={offer} isBrief={inThread} />}
    </Load>
  );
}

/** `isBrief` leaves out what the page around it shows: the listing, the other person and the earlier proposals. */
export function OfferDetails({ offer, isBrief }: { offer: Offer; isBrief?: boolean }) {
  const t = useTexts();
  const isBuyer = useMe()?.id === offer.buyer_id;
  const other = (isBuyer ? offer.seller : offer.buyer).display_name;
  const isBundle = offer.bundle.length > 0;
  const home = useHomeCountry();
  const isOpen = offer.status.startsWith('pending') || isAgreed(offer);
  const { data } = useQuery({ ...offerQuote(offer, { country: isBuyer ? home : undefined }), enabled: isOpen });
  const quote = isOpen ? data : undefined;
  const size = useStorefront().delivery?.sizes.find(({ id }) => id === quote?.sellers[0]?.ways.parcel?.size);
  const youGet = offer.quantity > 1 ? t.fees.youGetEach : t.fees.youGet;
  const pieces = offer.quantity > 1 && `${offer.quantity} × `;
  const instead = offer.amount.amount !== offer.list_price.amount && (
    <span className="quiet">{t.offers.instead({ price: formatMoney(offer.list_price, 'short') })}</span>
  );
  return (
    <div className="offer">
      {isBrief ? (
        <p className="offer-amount">
          {pieces}
          <Price price={offer.amount} />
          {instead}
        </p>
      ) : (
        <Link className="row" to={`/listings/${offer.listing_id}`}>
          <LinePicture id={offer.listing_id} />
          <span className="row-text">
            <strong>
              {pieces}
              {isBundle ? t.bundles.of({ count: offer.bundle.length }) : offer.title}
            </strong>
            <span className="quiet">
              {isBuyer ? t.offers.to({ name: other }) : t.offers.from({ name: other })}
              {offer.round > 1 && ` · ${offer.proposals.map(({ amount }) => formatMoney(amount, 'short')).join(' → ')}`}
            </span>
            {offer.allowed_actions.length > 0 && <PersonMark id={(isBuyer ? offer.seller : offer.buyer).id} />}
          </span>
          <span className="offer-price">
            <Price price={offer.amount} />
            {instead}
          </span>
        </Link>
      )}
      {isBundle && <BundleItems offer={offer} />}
      {size && (isBundle || pieces) && (
        <p className="quiet">
          {translate(size.names)} · {limitsOf(size, currentLanguage())}
        </p>
      )}
      {isBuyer && isOpen && <p>{quote ? youPayText(t, quote) : t.quote.missing}</p>}
      {offer.seller_gets && <p className="quiet">{youGet({ amount: formatMoney(offer.seller_gets) })}</p>}
      <p role="status">{statusText(t, offer, other)}</p>
      {isBuyer && isAgreed(offer) ? (
        <OfferPayment offer={offer} quote={quote} />
      ) : (
        <OfferActions offer={offer} quote={quote} isBuyer={isBuyer} />
      )}
    </div>
  );
}

function statusText(t: Texts, offer: Offer, name: string) {
  const time = formatDeadline(offer.expires_at);
  if (offer.status === 'accepted') return t.offers.reserved({ time });
  if (!offer.status.startsWith('pending')) return textOf(t.offers.statuses, offer.status);
  return offer.allowed_actions.includes('accept') ? t.offers.yourTurn({ time }) : t.offers.theirTurn({ name, time });
}

function BundleItems({ offer }: { offer: Offer }) {
  const t = useTexts();
  return (
    <ul className="offer-items" aria-label={t.bundles.of({ count: offer.bundle.length })}>
      {offer.bundle.map(({ listing_id, title, amount }) => (
        <li key={listing_id}>
          <LinePicture id={listing_id} />
          <Link to={`/listings/${listing_id}`}>{title}</Link>
          <span className="quiet">{formatMoney(amount)}</span>
        </li>
      ))}
    </ul>
  );
}

function OfferActions({ offer, quote, isBuyer }: { offer: Offer; quote?: Quote; isBuyer: boolean }) {
  const t = useTexts();
  const [changing, setChanging] = useState<'price' | 'parcel'>();
  const hasPieces = offer.bundle.length > 0 || offer.quantity > 1;
  const parcel = !isBuyer && hasPieces ? quote?.sellers[0]?.ways.parcel : undefined;
  // If-Match: an outdated page must not accept an amount that it has not shown.
  const params = { path: { id: offer.id }, header: { 'If-Match': `"v${offer.version}"` } };
  const answer = useAction((action: 'accept' | 'reject' | 'withdraw') =>
    bodyOf(api.POST(`/v1/offers/{id}/${action}`, { params, body: {} })).finally(() => reload('offers')),
  );
  const can = (action: string) => offer.allowed_actions.includes(action);
  const ending = can('reject') ? 'reject' : 'withdraw';
  if (changing && can('counter')) {
    return (
      <OfferForm
        about={offer}
        quantity={offer.quantity}
        parcelSize={changing === 'parcel' ? parcel?.size : undefined}
        listPrice={offer.list_price}
        onSend={async (amount, parcel_size) => {
          await bodyOf(api.POST('/v1/offers/{id}/counter', { params, body: { amount, parcel_size } }));
          await reload('offers');
          setChanging(undefined);
        }}
        onCancel={() => setChanging(undefined)}
      />
    );
  }
  const refusedId = answer.error instanceof Problem && answer.error.meta.listing_id;
  const missing = offer.bundle.find(({ listing_id }) => listing_id === refusedId);
  return (
    <>
      <div className="buttons">
        {can('accept') && (
          <Button
            kind="primary"
            onPress={() => answer.run('accept')}
            isPending={answer.isPending && answer.input === 'accept'}
          >
            {t.offers.accept({ price: formatMoney(offer.amount) })}
          </Button>
        )}
        {can('counter') && <Button onPress={() => setChanging('price')}>{t.offers.counter}</Button>}
        {can('counter') && parcel && <Button onPress={() => setChanging('parcel')}>{t.quote.changeParcel}</Button>}
        {can(ending) && (
          <Button
            kind="plain"
            onPress={() => answer.run(ending)}
            isPending={answer.isPending && answer.input === ending}
          >
            {t.offers[ending]}
          </Button>
        )}
      </div>
      <ProblemNote error={answer.error}>{missing && t.bundles.unavailable({ title: missing.title })}</ProblemNote>
    </>
  );
}
