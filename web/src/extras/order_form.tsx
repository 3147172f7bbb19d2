/** The choice of an extra and its payment. Price, duration and the consent stand above the button that pays. */
import '../trade/checkout.css';
import './extras.css';

import { useState } from 'react';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';
import { Link, useLocation, useNavigate } from 'react-router';

import { api, bodyOf, keyed, serverNow } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { useStorefront } from '../market/storefront';
import { formatDeadline, formatMoney, type Money } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { type PaymentEntry, PaymentForm, stripeKey } from '../trade/checkout_card';
import { methods } from '../trade/last_method';
import { OrderTerms, OrderWords } from '../trade/order_button';
import { useDeclaration } from '../trade/seller_kind';
import { TestCards } from '../trade/test_cards';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Checkbox } from '../ui/forms/checkbox';
import { ProblemNote } from '../ui/problem';
import { extraName, type ExtraOffer, type ExtraOffers } from './names';

const dayMs = 86_400_000;
const keyOf = ({ kind, category }: ExtraOffer) => `${kind} ${category}`;

export function OrderForm({ items, earnings, listing }: ExtraOffers & { listing?: Listing }) {
  const t = useToolTexts();
  const [chosen, setChosen] = useState('');
  const offer = items.find((one) => keyOf(one) === chosen) ?? items[0];
  if (!offer) return <p className="quiet">{t.extras.nothing}</p>;
  const funds = earnings.find(
    ({ amount, currency }) => currency === offer.price.currency && amount >= offer.price.amount,
  );
  const auctionEnd = listing?.auction?.status === 'running' && listing.auction.ends_at;
  return (
    <div className="payment extra-order">
      <RadioGroup className="methods" value={keyOf(offer)} onChange={setChosen}>
        <Label>{t.extras.choose}</Label>
        {items.map((one) => (
          <Radio key={keyOf(one)} value={keyOf(one)}>
            <strong className="extra-price">
              <span>{extraName(t, one)}</span> <span>{formatMoney(one.price)}</span>
            </strong>
            <span className="quiet">{t.extras.about[one.kind]}</span>
            {one.kind === 'featured' && auctionEnd && Date.parse(auctionEnd) < serverNow() + one.days * dayMs && (
              <span>{t.extras.auctionEndsSooner({ time: formatDeadline(auctionEnd) })}</span>
            )}
          </Radio>
        ))}
      </RadioGroup>
      <Payment offer={offer} funds={funds} listingId={listing?.id} />
    </div>
  );
}

/** `funds` are the seller's earnings, if they cover the price. */
function Payment({ offer, funds, listingId }: { offer: ExtraOffer; funds?: Money; listingId?: string }) {
  const t = useToolTexts();
  const navigate = useNavigate();
  const { search } = useLocation();
  const [wantsEarnings, setWantsEarnings] = useState(false);
  const [hasConsent, setConsent] = useState(false);
  const [method, setMethod] = useState<string>(methods[0]);
  const [entry, setEntry] = useState<PaymentEntry>();
  const { kind, category, price, days } = offer;
  const usesEarnings = wantsEarnings && !!funds;
  const declared = useDeclaration(useMe()?.id);
  const mayWithdraw = useStorefront().duties.seller_kinds.on && declared?.kind !== 'business';
  const needsForm = !usesEarnings && !!stripeKey;

  const readForm = useAction((entered: PaymentEntry) => entered.createToken(null));
  const buy = useAction(async (payment_method: string) => {
    const body = {
      kind,
      ...(kind === 'pass' ? { category } : { listing_id: listingId }),
      ...(usesEarnings ? { from_earnings: true } : { payment_method }),
      expected_price: price,
      expected_days: days,
      starts_at_once: hasConsent,
    };
    try {
      const { id } = await bodyOf(api.POST('/v1/extras', { params: { header: keyed }, body }));
      navigate(`/sell/extras/${id}${search}`);
    } catch (error) {
      void queryClient.invalidateQueries({ queryKey: ['extra offers'] }); // the price may have changed
      throw error;
    }
  });
  function pay() {
    if (entry) readForm.run(entry, { onSuccess: (token) => buy.run(token) });
    else buy.run(method);
  }
  return (
    <>
      {funds && (
        <Checkbox checked={wantsEarnings} onChange={({ target }) => setWantsEarnings(target.checked)}>
          {t.extras.fromEarnings({ amount: formatMoney(funds) })}
        </Checkbox>
      )}
      {needsForm && <PaymentForm total={price} onChange={setEntry} />}
      {!usesEarnings && !needsForm && <TestCards value={method} onChange={setMethod} />}
      <Checkbox checked={hasConsent} onChange={({ target }) => setConsent(target.checked)}>
        {t.extras.consent}
      </Checkbox>
      <p>{t.extras.summary({ name: extraName(t, offer), price: formatMoney(price) })}</p>
      {readForm.error && <ProblemNote>{readForm.error.message || t.problems.internal}</ProblemNote>}
      <ProblemNote error={buy.error} />
      <OrderTerms sellers={[]} />
      {mayWithdraw && (
        <Link to="/withdrawal" target="_blank">
          {t.contract.instructions}
        </Link>
      )}
      <Button
        kind="primary"
        isDisabled={!hasConsent || (needsForm && !entry)}
        isPending={buy.isPending || readForm.isPending}
        onPress={pay}
      >
        <OrderWords total={price} usual={t.checkout.pay({ price: formatMoney(price) })} />
      </Button>
    </>
  );
}
