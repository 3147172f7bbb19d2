/** What a visitor can do on the page of a listing: buy, make an offer, or write to the seller. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useLocation, useNavigate } from 'react-router-dom';

import { openCart } from '../api/cart';
import { api, bodyOf, keyed } from '../api/client';
import { reload, showCart, useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { OfferForm } from '../ui/forms/offer_form';
import { Stepper } from '../ui/forms/stepper';
import { notify } from '../ui/notices';
import { ProblemNote } from '../ui/problem';

function useAskSeller({ id }: Listing) {
  const navigate = useNavigate();
  return useAction(async () => {
    const room = await bodyOf(api.POST('/v1/rooms', { params: { header: keyed }, body: { listing_id: id } }));
    navigate(`/messages/${room.id}`);
  });
}

function SignInLink({ text }: { text: string }) {
  return (
    <Link className="button primary" to={`/sign-in?next=${encodeURIComponent(useLocation().pathname)}`}>
      {text}
    </Link>
  );
}

/** A classified ad has no checkout. */
export function Contact({ listing }: { listing: Listing }) {
  const t = useTexts().classified;
  const me = useMe();
  const ask = useAskSeller(listing);
  return (
    <>
      <div className="buttons buying">
        {me ? (
          <Button
            kind={listing.status === 'published' ? 'primary' : 'secondary'}
            onPress={() => ask.run()}
            isPending={ask.isPending}
          >
            {t.contact}
          </Button>
        ) : (
          <SignInLink text={t.signInToContact} />
        )}
      </div>
      <ProblemNote error={ask.error} />
      <p className="quiet">{t.note}</p>
    </>
  );
}

export function Buying({ listing }: { listing: Listing }) {
  const t = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  const [wanted, setQuantity] = useState(1);
  const [isOffering, setOffering] = useState(false);
  const quantity = Math.max(1, Math.min(wanted, listing.available));
  const body = { listing_id: listing.id, quantity };

  const buy = useAction(async () => {
    const request = { params: { header: keyed }, body: { ...body, buyer_price: listing.buyer_price } };
    const checkout = await bodyOf(api.POST('/v1/checkouts', request)).catch(async (error) => {
      // A change of the fees sends no live message, so the page may still show the old price.
      if (error.code === 'price_changed') await reload('listing', listing.id);
      throw error;
    });
    navigate(`/checkouts/${checkout.id}`);
  });
  const addToCart = useAction(async () => {
    const cart = await openCart();
    const params = { path: { id: cart.id }, header: keyed };
    showCart(await bodyOf(api.POST('/v1/carts/{id}/items', { params, body })));
    notify(t.listing.added, { to: '/cart', text: t.listing.toCart });
  });
  const ask = useAskSeller(listing);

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
  const cartButton = (
    <Button onPress={() => addToCart.run()} isPending={addToCart.isPending}>
      {t.listing.addToCart}
    </Button>
  );
  if (!me) {
    return (
      <div className="buttons">
        <SignInLink text={isOnSale ? t.listing.signInToBuy : t.listing.signInToAsk} />
        {isOnSale && cartButton}
        <ProblemNote error={addToCart.error} />
      </div>
    );
  }
  return (
    <>
      {isOnSale && listing.available > 1 && (
        <Stepper label={t.listing.quantity} value={quantity} max={listing.available} onChange={setQuantity} />
      )}
      <div className="buttons buying">
        {own && !isOnSale && (
          <Link className="button primary" to={`/checkouts/${own.id}`}>
            {t.listing.continue}
          </Link>
        )}
        {isOnSale && (
          <>
            <Button kind="primary" onPress={() => buy.run()} isPending={buy.isPending}>
              {t.listing.buy}
            </Button>
            {cartButton}
            {listing.allow_offers !== false && listing.price.amount > 0 && (
              <Button onPress={() => setOffering(true)}>{t.offers.make}</Button>
            )}
          </>
        )}
        <Button onPress={() => ask.run()} isPending={ask.isPending}>
          {t.listing.ask}
        </Button>
      </div>
      {isOffering && isOnSale && (
        <OfferForm
          role="buyer"
          category={listing.category}
          listPrice={listing.price}
          onSend={async (amount) => {
            const params = { path: { id: listing.id }, header: keyed };
            await bodyOf(api.POST('/v1/listings/{id}/offers', { params, body: { amount, quantity } }));
            navigate('/offers');
          }}
          onCancel={() => setOffering(false)}
        />
      )}
      <ProblemNote error={buy.error ?? addToCart.error ?? ask.error} />
    </>
  );
}
