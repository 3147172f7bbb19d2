/** The page on which a buyer picks several things of one seller, to buy them together or make one offer. */
import './bundle.css';

import { keepPreviousData, useInfiniteQuery, useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate, useParams, useSearchParams } from 'react-router';

import { openCart } from '../api/cart';
import { api, bodyOf, keyed } from '../api/client';
import { listingQuery, listingsQuery, personQuery, showCart } from '../api/queries';
import type { Listing } from '../api/types';
import { cardValues } from '../catalog/fields';
import { useHomeCountry } from '../market/home_country';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { useAfterSignIn } from '../ui/after_sign_in';
import { Button } from '../ui/button';
import { OfferForm } from '../ui/forms/offer_form';
import { Icon } from '../ui/icons';
import { Picture, Price } from '../ui/listing';
import { More } from '../ui/more';
import { BackLink, Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { discountsQuery, nextTier, percentFor, type Tier } from './bundle_link';
import { conversationAfterOffer } from './conversation';
import { listingsQuote, youPayText } from './quote';

/** As in actors/trade/offer/offer.hpp. */
const bundleSizeMax = 20;

const isOnSale = (one: Listing) => one.status === 'published' && one.available > 0 && !one.classified && !one.auction;

export default function BundlePage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const name = useQuery(personQuery(id)).data?.display_name ?? '';
  const tiers = useQuery(discountsQuery(id)).data ?? [];
  const pages = useInfiniteQuery(listingsQuery({ seller_id: id }));
  const listed = pages.data?.pages.flatMap((page) => page.data);

  // The address has the choice, so that it outlasts a reload and a sign-in.
  const [address, setAddress] = useSearchParams();
  const [ids, setIds] = useState(() => address.get('with')?.split(',').filter(Boolean).slice(0, bundleSizeMax) ?? []);
  const [firstIds] = useState(ids);
  const first = useQueries({ queries: firstIds.map(listingQuery) }).flatMap(({ data }) => data ?? []);
  const all = [...new Map([...first, ...(listed ?? [])].map((one) => [one.id, one])).values()].filter(
    (one) => one.seller_id === id && isOnSale(one),
  );
  const chosen = ids.flatMap((one) => all.find((listing) => listing.id === one) ?? []);
  function toggle(listing: string) {
    const next = ids.includes(listing) ? ids.filter((one) => one !== listing) : [...ids, listing];
    setIds(next);
    setAddress(next.length ? { with: next.join() } : {}, { replace: true, preventScrollReset: true });
  }
  const fits = ({ price }: Listing) =>
    chosen.length < bundleSizeMax && chosen.every((one) => one.price.currency === price.currency);

  return (
    <Page title={t.bundles.title} above={<BackLink to={`/people/${id}`} name={name || t.person.title} />}>
      <Load query={{ ...pages, data: listed && all }} ghost={<Loading shape="card" count={4} />}>
        {(listings) => (
          <>
            <p className="quiet">{(listings.length ? t.bundles.choose : t.person.sellsNothing)({ name })}</p>
            <ul className="bundle-tiers">
              {tiers.map(({ items_min, percent_off }) => (
                <li key={items_min} className={percent_off === percentFor(tiers, chosen.length) ? 'reached' : ''}>
                  {t.bundles.tier({ percent: percent_off, count: items_min })}
                </li>
              ))}
            </ul>
            <ul className="cards">
              {listings.map((one) => (
                <Choice
                  key={one.id}
                  listing={one}
                  isChosen={chosen.includes(one)}
                  fits={fits(one)}
                  onToggle={() => toggle(one.id)}
                />
              ))}
            </ul>
            <More query={pages} />
            {listings.length > 0 && <BundleBar seller={id} chosen={chosen} tiers={tiers} />}
          </>
        )}
      </Load>
    </Page>
  );
}

interface ChoiceProps {
  listing: Listing;
  isChosen: boolean;
  fits: boolean;
  onToggle: () => void;
}

function Choice({ listing, isChosen, fits, onToggle }: ChoiceProps) {
  const t = useTexts();
  return (
    <li className="card">
      <label className="bundle-choice">
        <input
          type="checkbox"
          aria-label={`${listing.title}, ${formatMoney(listing.buyer_price)}`}
          checked={isChosen}
          disabled={!isChosen && !fits}
          onChange={onToggle}
        />
        <span className="bundle-mark">
          <Icon name={isChosen ? 'check' : 'plus'} />
        </span>
        <Picture category={listing.category} id={listing.id} images={listing.images} sizes="10rem" />
        <Price price={listing.buyer_price} />
        <strong>{listing.title}</strong>
        <span className="quiet">{[...cardValues(listing), t.conditions[listing.condition]].join(' · ')}</span>
      </label>
    </li>
  );
}

function BundleBar({ seller, chosen, tiers }: { seller: string; chosen: Listing[]; tiers: Tier[] }) {
  const t = useTexts();
  const navigate = useNavigate();
  const [isOffering, setOffering] = useState(false);
  const startOffer = useAfterSignIn(`bundle ${seller}`, () => setOffering(true));
  const buy = useAction(async () => {
    const cart = await openCart();
    const params = { path: { id: cart.id }, header: keyed };
    for (const { id } of chosen) {
      if (cart.lines.some(({ listing_id }) => listing_id === id)) continue;
      showCart(await bodyOf(api.POST('/v1/carts/{id}/items', { params, body: { listing_id: id, quantity: 1 } })));
    }
    navigate('/cart');
  });

  const isBundle = chosen.length > 1;
  const currency = chosen[0]?.price.currency;
  const listed = chosen.reduce((sum, one) => sum + one.price.amount, 0);
  const { data } = useQuery({
    ...listingsQuote(chosen, { country: useHomeCountry(), quantity: 1 }),
    enabled: chosen.length > 0,
    placeholderData: keepPreviousData,
  });
  const quote = chosen.length > 0 && !(isOffering && isBundle) ? data : undefined;
  const next = nextTier(tiers, chosen.length);
  const fixed = isBundle && chosen.find((one) => one.allow_offers === false);
  const canOffer = isBundle && !fixed && listed > 0;
  let hint = next && t.bundles.addMore({ count: next.items_min - chosen.length, percent: next.percent_off });
  if (!hint && !isBundle) hint = t.bundles.atLeastTwo;
  if (fixed) hint = t.bundles.fixedPrice({ title: fixed.title });
  return (
    <section className="bundle-bar" aria-label={t.bundles.yours}>
      <div aria-live="polite">
        <p className="bundle-sum">
          <strong>{t.bundles.count({ count: chosen.length })}</strong>
          {!!quote?.totals.discount.amount && (
            <span className="quiet">
              {t.orders.discount} −{formatMoney(quote.totals.discount)}
            </span>
          )}
        </p>
        {quote && <p>{youPayText(t, quote)}</p>}
        {hint && <p className="quiet">{hint}</p>}
      </div>
      {isOffering && canOffer && currency ? (
        <OfferForm
          about={chosen}
          listPrice={{ amount: listed, currency }}
          draft={`bundle ${seller}`}
          onSend={async (amount) => {
            const body = { listing_ids: chosen.map(({ id }) => id), amount };
            const offer = await bodyOf(api.POST('/v1/offers', { params: { header: keyed }, body }));
            navigate(await conversationAfterOffer(offer));
          }}
          onCancel={() => setOffering(false)}
        />
      ) : (
        <div className="buttons">
          <Button isDisabled={!canOffer} onPress={() => startOffer()}>
            {t.offers.make}
          </Button>
          <Button kind="primary" isDisabled={!isBundle} isPending={buy.isPending} onPress={() => buy.run()}>
            {t.bundles.buy}
          </Button>
        </div>
      )}
      <ProblemNote error={buy.error} />
    </section>
  );
}
