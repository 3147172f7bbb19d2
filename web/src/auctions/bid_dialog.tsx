/** The confirmation of a bid, or of a purchase at once. It shows the fee and the delivery before either binds. */
import '../trade/buy_at_once.css';
import '../ui/sign_in.css';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';

import { api, bodyOf, Problem } from '../api/client';
import type { Listing } from '../api/types';
import { ListingDelivery } from '../catalog/listing_delivery';
import { useHomeCountry } from '../market/home_country';
import { formatMoney, type Money, moneyForField, parseMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { ignoreRepeatedClick } from '../trade/buy_at_once';
import { OrderTerms, OrderWords } from '../trade/order_button';
import { listingsQuote } from '../trade/quote';
import { SellerNote } from '../trade/seller_kind';
import { ActionButton } from '../ui/action_button';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { moneyIn } from '../ui/forms/money_field';
import { Icon } from '../ui/icons';
import { notify } from '../ui/notices';
import { ProblemNote } from '../ui/problem';
import { withBuyerFee } from './buyer_price';
import { PriceAndTime } from './countdown';
import { formatDuration } from './duration';
import { type Auction, reloadAuction } from './queries';

interface DialogProps {
  listing: Listing;
  auction: Auction;
  onClose: () => void;
}

function Frame({ title, listing, onClose, children }: DialogProps & { title: string; children: ReactNode }) {
  const t = useTexts();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector('input')?.focus();
  }, []);
  return (
    <dialog
      ref={dialog}
      className="proof at-once bid-dialog"
      aria-label={title}
      onClose={onClose}
      onClickCapture={ignoreRepeatedClick}
    >
      <header>
        <h2>{listing.title}</h2>
        <Button kind="round" aria-label={t.actions.close} onPress={() => dialog.current?.close()}>
          <Icon name="close" />
        </Button>
      </header>
      {children}
      <ListingDelivery listing={listing} />
      <SellerNote seller={listing.seller_id} />
      <OrderTerms sellers={[listing.seller_id]} />
    </dialog>
  );
}

/** A bid of this many times the lowest possible one, and at least this much more, may be a slip of the comma. */
const unusual = { factor: 10, excess: 2000 };
const isUnusual = (bid: Money, least: Money) =>
  bid.amount >= Math.max(unusual.factor * least.amount, least.amount + unusual.excess);

const useCountry = (listing: Listing) => useHomeCountry(listing.delivery?.from);

interface CostsProps extends Pick<DialogProps, 'listing' | 'auction'> {
  price?: Money;
  label: string;
  terms: string;
}

/** The delivery does not depend on the price, so one quote serves every amount. */
function Costs({ listing, auction, price, label, terms }: CostsProps) {
  const t = useTexts();
  const quote = useQuery({
    ...listingsQuote([listing], { country: useCountry(listing), quantity: 1 }),
    placeholderData: keepPreviousData,
  }).data;
  const shipping = quote?.delivery === 'shipping' ? quote.totals.shipping : undefined;
  const withFee = price && withBuyerFee(price, auction.buyer_fee);
  return (
    <div>
      <dl className="totals" aria-live="polite">
        {auction.buyer_fee && (
          <div>
            <dt>{t.auctions.fee}</dt>
            <dd>{price && withFee ? formatMoney({ ...price, amount: withFee.amount - price.amount }) : '–'}</dd>
          </div>
        )}
        {shipping && (
          <div>
            <dt>{t.auctions.delivery}</dt>
            <dd>{formatMoney(shipping)}</dd>
          </div>
        )}
        <div className="total">
          <dt>{label}</dt>
          <dd>{withFee ? formatMoney({ ...withFee, amount: withFee.amount + (shipping?.amount ?? 0) }) : '–'}</dd>
        </div>
      </dl>
      <p className="quiet">
        {!shipping && quote?.delivery !== 'pickup' && `${t.auctions.withoutDelivery} `}
        {terms}
      </p>
    </div>
  );
}

export function BidDialog(props: DialogProps) {
  const { listing, auction, onClose } = props;
  const t = useTexts().auctions;
  // The dialog hides the page, so the bidder has not seen a later edit.
  const [listing_version] = useState(listing.version);
  const [typed, setTyped] = useState('');
  const [setback, setSetback] = useState<string>();
  const [unserved, setUnserved] = useState<{ country?: string }>();
  const [doubted, setDoubted] = useState<Money>();
  const country = useCountry(listing);
  const { currency } = auction.price;
  const least = auction.minimum_bid ?? auction.price;
  const leastWithFee = auction.buyer_fee
    ? t.leastWithFee({ price: formatMoney(withBuyerFee(least, auction.buyer_fee)) })
    : '';
  const terms = t.binding({ time: formatDuration(auction.payment_s) });
  async function submit(values: Record<string, string>) {
    const maximum = moneyIn(values, 'maximum', currency);
    setSetback(undefined);
    if (isUnusual(maximum, least)) return setDoubted(maximum);
    await bid(maximum);
  }
  async function bid(maximum: Money) {
    try {
      const params = { path: { id: listing.id }, query: { country } };
      const request = api.POST('/v1/listings/{id}/bids', { params, body: { maximum, listing_version } });
      const { my_bid } = await bodyOf(request).finally(() => void reloadAuction(listing.id));
      if (!my_bid?.is_leading) return setSetback(t.outbidAtOnce);
      notify(t.placed);
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      if (error.code === 'price_changed') return setSetback(t.tooLow);
      if (error.code === 'delivery_unavailable') return setUnserved({ country });
      if (error.meta.reason === 'unpaid_win') return setSetback(t.unpaidWin);
      if (error.meta.reason === 'edit_in_review') throw error;
      if (error.status !== 412 && error.code !== 'invalid_transition') throw error;
      notify(error.status === 412 ? t.edited : t.tooLate);
    }
    onClose();
  }
  return (
    <Frame {...props} title={t.bid}>
      <PriceAndTime listing={listing} />
      {doubted ? (
        <div className="stacked">
          <ProblemNote>{t.unusual({ bid: formatMoney(doubted), price: formatMoney(least) })}</ProblemNote>
          <Costs listing={listing} auction={auction} price={doubted} label={t.atMost} terms={terms} />
          <Button kind="primary" autoFocus onPress={() => setDoubted(undefined)}>
            {t.correct}
          </Button>
          <ActionButton action={() => bid(doubted).then(() => setDoubted(undefined))}>{t.confirm}</ActionButton>
        </div>
      ) : (
        <Form submit={t.confirm} onSubmit={submit}>
          <Field
            name="maximum"
            label={t.maximum({ currency })}
            hint={`${t.maximumHint({ price: formatMoney(least) })} ${leastWithFee}`.trim()}
            value={typed}
            onChange={setTyped}
            inputMode="decimal"
            autoComplete="off"
            autoFocus={!!typed}
            isRequired
          />
          <ProblemNote>{unserved && unserved.country === country ? t.notDelivered : setback}</ProblemNote>
          <Costs
            listing={listing}
            auction={auction}
            price={parseMoney(typed, currency)}
            label={t.atMost}
            terms={terms}
          />
        </Form>
      )}
    </Frame>
  );
}

export function LowerDialog(props: DialogProps) {
  const { listing, auction, onClose } = props;
  const t = useTexts().auctions;
  const { currency } = auction.price;
  const [typed, setTyped] = useState(moneyForField(listing.price));
  const [setback, setSetback] = useState<string>();
  async function lower(values: Record<string, string>) {
    const body = { maximum: moneyIn(values, 'maximum', currency) };
    const request = api.POST('/v1/listings/{id}/bids/lower', { params: { path: { id: listing.id } }, body });
    try {
      await bodyOf(request).finally(() => reloadAuction(listing.id));
      notify(t.lowered);
    } catch (error) {
      if (error instanceof Problem && error.code === 'price_changed') return setSetback(t.belowPrice);
      throw error;
    }
    onClose();
  }
  return (
    <Frame {...props} title={t.lower}>
      <PriceAndTime listing={listing} />
      <Form submit={t.lower} onSubmit={lower}>
        <Field
          name="maximum"
          label={t.maximum({ currency })}
          hint={t.lowerHint({ price: formatMoney(listing.price) })}
          value={typed}
          onChange={setTyped}
          inputMode="decimal"
          autoComplete="off"
          isRequired
        />
        <ProblemNote>{setback}</ProblemNote>
        <Costs listing={listing} auction={auction} price={parseMoney(typed, currency)} label={t.atMost} terms="" />
      </Form>
    </Frame>
  );
}

export function BuyNowDialog(props: DialogProps & { price: Money }) {
  const { listing, auction, onClose } = props;
  const t = useTexts();
  // A price that the seller changes meanwhile must be refused, not confirmed by a finger that is on its way.
  const [price] = useState(props.price);
  const total = withBuyerFee(price, auction.buyer_fee);
  const country = useCountry(listing);
  const terms = t.auctions.payAtOnce;
  async function buy() {
    const params = { path: { id: listing.id }, query: { country } };
    await bodyOf(api.POST('/v1/listings/{id}/auction/buy-now', { params, body: { expected_price: price } }));
    await reloadAuction(listing.id);
    onClose();
  }
  return (
    <Frame {...props} title={t.listing.buy}>
      <Costs listing={listing} auction={auction} price={price} label={t.auctions.youPay} terms={terms} />
      <ActionButton kind="primary" action={buy}>
        <OrderWords total={total} usual={`${t.listing.buy} · ${formatMoney(total)}`} />
      </ActionButton>
    </Frame>
  );
}
