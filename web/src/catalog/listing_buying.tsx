/** What a visitor can do on the page of a listing: buy, make an offer, or write to the seller. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { Link, useNavigate } from 'react-router';

import { openCart } from '../api/cart';
import { api, bodyOf, keyed, Problem } from '../api/client';
import { reload, showCart, useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { useTexts } from '../texts/language';
import { BundleLink } from '../trade/bundle_link';
import { BuyAtOnce, type Choices, useChoices } from '../trade/buy_at_once';
import { conversationAbout, conversationAfterOffer } from '../trade/conversation';
import { OfferDetails } from '../trade/offer_card';
import { isAgreed, useOpenOffer } from '../trade/offer_query';
import { UnknownPayment, usePaymentRequest } from '../trade/payment_request';
import { useDeclaration } from '../trade/seller_kind';
import { useAction } from '../ui/action';
import { useAfterSignIn } from '../ui/after_sign_in';
import { Button } from '../ui/button';
import { OfferForm } from '../ui/forms/offer_form';
import { Stepper } from '../ui/forms/stepper';
import { Icon } from '../ui/icons';
import { notify } from '../ui/notices';
import { ProblemNote, problemText } from '../ui/problem';

function useAskSeller({ id }: Listing) {
  const navigate = useNavigate();
  const ask = useAction(async () => navigate(await conversationAbout(id)));
  return { ...ask, run: useAfterSignIn(`ask ${id}`, () => ask.run()) };
}

export function AskSeller({ listing }: { listing: Listing }) {
  const t = useTexts();
  const ask = useAskSeller(listing);
  return (
    <>
      <Button onPress={() => ask.run()} isPending={ask.isPending}>
        {t.listing.ask}
      </Button>
      <ProblemNote error={ask.error} />
    </>
  );
}

/** A classified ad has no checkout. */
export function Contact({ listing }: { listing: Listing }) {
  const t = useTexts().classified;
  const ask = useAskSeller(listing);
  return (
    <>
      <div className="buy-bar">
        <ProblemNote error={ask.error} />
        <Button
          kind={listing.status === 'published' ? 'primary' : 'secondary'}
          onPress={() => ask.run()}
          isPending={ask.isPending}
        >
          {t.contact}
        </Button>
      </div>
      <p className="quiet">{t.note}</p>
    </>
  );
}

interface BuyingProps {
  listing: Listing;
  quantity: number;
  setQuantity: (quantity: number) => void;
}

export function Buying({ listing, quantity, setQuantity }: BuyingProps) {
  const t = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  const [isOffering, setOffering] = useState(false);
  const [isBuying, setBuying] = useState(false);
  const body = { listing_id: listing.id, quantity };

  const { choices, isLoading } = useChoices(listing, quantity);
  const seller_kind = useDeclaration(listing.seller_id)?.kind;

  const unpaid = { ...body, buyer_price: listing.buyer_price, seller_kind };
  function paidWith({ address, method, total }: Choices) {
    const complete = { payment_method: method, expected_total: total };
    return { ...unpaid, address, complete };
  }
  type Wanted = typeof unpaid & Partial<ReturnType<typeof paidWith>>;

  /** Returns the id of the new checkout. */
  async function start(wanted: Wanted): Promise<string> {
    const paid = wanted.complete;
    try {
      return (await bodyOf(api.POST('/v1/checkouts', { params: { header: keyed }, body: wanted }))).id;
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      // The page of the checkout offers the second step or another card, or shows the payment of another tab.
      if (error.meta.checkout_id) {
        if (error.code !== 'payment_action_required') notify(problemText(t, error));
        return error.meta.checkout_id as string;
      }
      // The page of the checkout asks for the part of the address that the carrier lacks.
      if (paid && error.meta.reason === 'parcel_refused') return start(unpaid);
      // A change of fees, postage or discounts sends no live message, so the page may still show the old price.
      if (error.code === 'price_changed')
        await Promise.all([reload('listing', listing.id), reload('listing delivery'), reload('quote')]);
      if (error.code === 'seller_changed') await reload('person', listing.seller_id);
      throw error;
    }
  }
  const checkOut = useAction(async () => navigate(`/checkouts/${await start(unpaid)}`));
  const pay = usePaymentRequest(listing.id, async (wanted: Wanted) => {
    navigate(`/checkouts/${await start(wanted)}`);
    void reload('orders');
  });
  const isPending = checkOut.isPending || pay.isPending;
  const error = checkOut.error ?? pay.error;
  const addToCart = useAction(async () => {
    const cart = await openCart();
    const params = { path: { id: cart.id }, header: keyed };
    showCart(await bodyOf(api.POST('/v1/carts/{id}/items', { params, body })));
    notify(t.listing.added, { to: '/cart', text: t.listing.toCart });
  });
  const startBuying = useAfterSignIn(`buy ${listing.id}`, () => setBuying(true));
  // On a phone, the form is far from its button in the fixed bar.
  const offerForm = useRef<HTMLDivElement>(null);
  const showOfferForm = () => void offerForm.current?.scrollIntoView({ block: 'center' });
  useEffect(showOfferForm, [isOffering]);
  const startOffer = useAfterSignIn(`offer ${listing.id}`, () => (isOffering ? showOfferForm() : setOffering(true)));
  const offer = useOpenOffer(listing).data;
  const isYours = !!offer && isAgreed(offer);
  const needsCheckout = isBuying && !isLoading && !isPending && !pay.repeat && (!choices || isYours);
  useEffect(() => {
    if (!needsCheckout) return;
    // eslint-disable-next-line react-hooks/set-state-in-effect -- one press must start only one checkout
    setBuying(false);
    checkOut.run();
  }, [needsCheckout, checkOut]);

  const isOnSale = listing.status === 'published' && listing.available > 0;
  const checkouts = useQuery({
    queryKey: ['checkouts'],
    queryFn: () => bodyOf(api.GET('/v1/checkouts', { params: { query: { limit: 5 } } })),
    enabled: !!me && listing.available === 0,
    staleTime: 0,
  }).data?.data;
  const own = checkouts?.find(
    ({ status, lines }) => status === 'reserved' && lines.some((line) => line.listing_id === listing.id),
  );
  const canContinue = !!own && !isOnSale && !isYours;
  const hasBar = isOnSale || canContinue || !!error;
  if (pay.repeat) {
    return (
      <div className="buy-bar">
        <UnknownPayment onRepeat={pay.repeat} isPending={pay.isPending} />
      </div>
    );
  }
  return (
    <>
      {hasBar && (
        <div className="buy-bar">
          {!isBuying && <ProblemNote error={error} />}
          {canContinue && (
            <Link className="button primary" to={`/checkouts/${own.id}`}>
              {t.listing.continue}
            </Link>
          )}
          {isOnSale && listing.allow_offers !== false && listing.price.amount > 0 && (
            <Button onPress={() => startOffer()}>{t.offers.make}</Button>
          )}
          {isOnSale && (
            <Button
              kind={isYours ? 'secondary' : 'primary'}
              onPress={() => startBuying()}
              isPending={isBuying ? isLoading : isPending}
            >
              {t.listing.buy}
            </Button>
          )}
        </div>
      )}
      {isOnSale && (
        <div className="buttons buying">
          {listing.available > 1 && (
            <Stepper label={t.listing.quantity} value={quantity} max={listing.available} onChange={setQuantity} />
          )}
          <Button onPress={() => addToCart.run()} isPending={addToCart.isPending}>
            {t.listing.addToCart}
          </Button>
        </div>
      )}
      {isBuying && choices && !isYours && (
        <BuyAtOnce
          choices={choices}
          listing={listing}
          quantity={quantity}
          isPending={isPending}
          error={error}
          onBuy={() => {
            checkOut.reset();
            pay.start(paidWith(choices));
          }}
          onCheckOut={() => checkOut.run()}
          onClose={() => setBuying(false)}
        />
      )}
      {offer && (
        <div className={isYours && !hasBar ? 'buy-bar' : undefined}>
          <section className="own-offer" aria-label={t.offers.yours}>
            <OfferDetails offer={offer} isBrief />
          </section>
        </div>
      )}
      {isOffering && isOnSale && (
        <div ref={offerForm}>
          <OfferForm
            about={[listing]}
            quantity={quantity}
            listPrice={listing.price}
            draft={`offer ${listing.id}`}
            onSend={async (amount) => {
              const params = { path: { id: listing.id }, header: keyed };
              const made = await bodyOf(api.POST('/v1/listings/{id}/offers', { params, body: { amount, quantity } }));
              navigate(await conversationAfterOffer(made));
            }}
            onCancel={() => setOffering(false)}
          />
        </div>
      )}
      <ProblemNote error={addToCart.error} />
      {(isOnSale || isYours) && (
        <div className="buying-notes">
          {isOnSale && <BundleLink seller={listing.seller_id} listing={listing.id} />}
          <p className="buying-note">
            <Icon name="shield" />
            <span>
              <strong>{t.protection.title}</strong>
              <span className="quiet">{t.protection.text}</span>
            </span>
          </p>
        </div>
      )}
    </>
  );
}
