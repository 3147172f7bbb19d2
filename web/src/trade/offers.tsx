/** The offers that one has made and received, each with what can be done next. */
import './offers.css';

import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate } from 'react-router-dom';

import { api, bodyOf, keyed } from '../api/client';
import { listingQuery, useMe } from '../api/queries';
import type { Offer, OfferPage } from '../api/types';
import { formatDate, formatMoney } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { LinePicture } from '../ui/line_picture';
import { Price } from '../ui/listing';
import { OfferForm } from '../ui/forms/offer_form';
import { Message, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';
import { TradeTabs } from './trade_tabs';

export default function Offers() {
  const t = useTexts();
  const query = usePages(['offers'], (cursor): Promise<OfferPage> =>
    bodyOf(api.GET('/v1/offers', { params: { query: { cursor } } })),
  );
  return (
    <Page title={t.offers.title} width="medium">
      <TradeTabs current="offers" />
      <Rows query={query} none={<Message icon="sell" title={t.offers.none} text={t.offers.noneText} />}>
        {(offer) => <OfferRow key={offer.id} offer={offer} />}
      </Rows>
    </Page>
  );
}

function OfferRow({ offer }: { offer: Offer }) {
  const t = useTexts();
  const isBuyer = useMe()?.id === offer.buyer_id;
  const other = (isBuyer ? offer.seller : offer.buyer).display_name;
  const until = formatDate(offer.expires_at, { dateStyle: 'medium', timeStyle: 'short' });
  let status = textOf(t.offers.statuses, offer.status);
  if (offer.status === 'accepted') status = t.offers.reserved({ time: until });
  if (offer.status.startsWith('pending'))
    status = offer.allowed_actions.includes('accept')
      ? t.offers.yourTurn({ time: until })
      : t.offers.theirTurn({ name: other, time: until });
  return (
    <li className="offer">
      <Link className="row" to={`/listings/${offer.listing_id}`}>
        <LinePicture id={offer.listing_id} />
        <span className="row-text">
          <strong>
            {offer.quantity > 1 && `${offer.quantity} × `}
            {offer.title}
          </strong>
          <span className="quiet">
            {isBuyer ? t.offers.to({ name: other }) : t.offers.from({ name: other })}
            {offer.round > 1 && ` · ${offer.proposals.map(({ amount }) => formatMoney(amount, 'short')).join(' → ')}`}
          </span>
        </span>
        <span className="offer-price">
          <Price price={offer.amount} />
          <span className="quiet">{t.offers.instead({ price: formatMoney(offer.list_price, 'short') })}</span>
        </span>
      </Link>
      <OfferAfterFees offer={offer} isBuyer={isBuyer} />
      <p role="status">{status}</p>
      <OfferActions offer={offer} isBuyer={isBuyer} />
    </li>
  );
}

function OfferAfterFees({ offer, isBuyer }: { offer: Offer; isBuyer: boolean }) {
  const t = useTexts().fees;
  const amount = isBuyer ? offer.buyer_price : offer.seller_gets;
  if (!amount || (isBuyer && amount.amount === offer.amount.amount)) return null;
  const [forOne, forEach] = isBuyer ? [t.youPay, t.youPayEach] : [t.youGet, t.youGetEach];
  return <p className="quiet">{(offer.quantity > 1 ? forEach : forOne)({ amount: formatMoney(amount) })}</p>;
}

function OfferActions({ offer, isBuyer }: { offer: Offer; isBuyer: boolean }) {
  const t = useTexts();
  const client = useQueryClient();
  const navigate = useNavigate();
  const [isCountering, setCountering] = useState(false);
  const category = useQuery({ ...listingQuery(offer.listing_id), enabled: isCountering }).data?.category;
  // If-Match: an outdated page must not accept an amount that it has not shown.
  const params = { path: { id: offer.id }, header: { 'If-Match': `"v${offer.version}"` } };
  const reload = () => client.invalidateQueries({ queryKey: ['offers'] });
  const answer = useAction((action: 'accept' | 'reject' | 'withdraw') =>
    bodyOf(api.POST(`/v1/offers/{id}/${action}`, { params, body: {} })).finally(reload),
  );
  const buy = useAction(async () => {
    const body = { offer_id: offer.id };
    const id = offer.checkout_id ?? (await bodyOf(api.POST('/v1/checkouts', { params: { header: keyed }, body }))).id;
    navigate(`/checkouts/${id}`);
  });
  const can = (action: string) => offer.allowed_actions.includes(action);
  const ending = can('reject') ? 'reject' : 'withdraw';
  if (isCountering && can('counter')) {
    return (
      <OfferForm
        role={isBuyer ? 'buyer' : 'seller'}
        category={category}
        listPrice={offer.list_price}
        onSend={async (amount) => {
          await bodyOf(api.POST('/v1/offers/{id}/counter', { params, body: { amount } }));
          await reload();
          setCountering(false);
        }}
        onCancel={() => setCountering(false)}
      />
    );
  }
  return (
    <>
      <div className="buttons">
        {isBuyer && ['accepted', 'checking_out'].includes(offer.status) && (
          <Button kind="primary" onPress={() => buy.run()} isPending={buy.isPending}>
            {t.cart.checkOut}
          </Button>
        )}
        {can('accept') && (
          <Button
            kind="primary"
            onPress={() => answer.run('accept')}
            isPending={answer.isPending && answer.input === 'accept'}
          >
            {t.offers.accept({ price: formatMoney(offer.amount) })}
          </Button>
        )}
        {can('counter') && <Button onPress={() => setCountering(true)}>{t.offers.counter}</Button>}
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
      <ProblemNote error={answer.error ?? buy.error} />
    </>
  );
}
