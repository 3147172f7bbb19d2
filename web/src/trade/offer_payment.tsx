/** The buyer's steps for an agreed price: paying it alone or with others, with a coupon, or giving it up. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate } from 'react-router';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { reload } from '../api/queries';
import type { Offer } from '../api/types';
import { auctionQuery } from '../auctions/queries';
import { useStorefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { ActionButton } from '../ui/action_button';
import { Button } from '../ui/button';
import { Field } from '../ui/forms/form';
import { ProblemNote } from '../ui/problem';
import { useCombinableOffers } from './offer_query';
import type { Quote } from './quote';

export function OfferPayment({ offer, quote }: { offer: Offer; quote?: Quote }) {
  const t = useTexts();
  const navigate = useNavigate();
  const others = useCombinableOffers(offer);
  const hasAuctions = !!useStorefront().auctions;
  const [code, setCode] = useState<string>();
  const [isGivingUp, setGivingUp] = useState(false);
  const auction = useQuery({ ...auctionQuery(offer.listing_id), enabled: hasAuctions && isGivingUp }).data;
  const isWin = auction?.offer_id === offer.id && !auction.is_second_chance;
  const buy = useAction(async (together: Offer[]) => {
    const coupon = code?.trim();
    const body = {
      offer_id: offer.id,
      other_offer_ids: together.length > 0 ? together.map(({ id }) => id) : undefined,
      coupon_codes: coupon ? [coupon] : undefined,
    };
    // An earlier checkout may have other offers or coupons than this button promises.
    if (offer.checkout_id && others.length === 0 && !coupon) return void navigate(`/checkouts/${offer.checkout_id}`);
    const started = await bodyOf(api.POST('/v1/checkouts', { params: { header: keyed }, body })).catch(
      (error: unknown) => {
        throw coupon && error instanceof Problem && error.code === 'not_found'
          ? new Problem(404, 'unknown_coupon')
          : error;
      },
    );
    navigate(`/checkouts/${started.id}`);
  });
  const withdraw = () =>
    bodyOf(api.POST('/v1/offers/{id}/withdraw', { params: { path: { id: offer.id } }, body: {} })).finally(() =>
      reload('offers'),
    );
  if (isGivingUp)
    return (
      <>
        <ProblemNote>
          {t.offers.giveUp} {isWin && t.offers.giveUpWin}
        </ProblemNote>
        <div className="buttons">
          <Button kind="primary" autoFocus onPress={() => setGivingUp(false)}>
            {t.offers.keep}
          </Button>
          <ActionButton action={withdraw}>{t.offers.withdraw}</ActionButton>
        </div>
      </>
    );
  const total = quote?.delivery !== 'unavailable' && quote?.totals.total;
  return (
    <>
      {code !== undefined && (
        <Field label={t.coupons.code} value={code} onChange={setCode} autoComplete="off" maxLength={32} autoFocus />
      )}
      <div className="buttons">
        {others.length > 0 && (
          <Button kind="primary" onPress={() => buy.run(others)} isPending={buy.isPending && !!buy.input?.length}>
            {t.offers.payTogether({ count: others.length + 1 })}
          </Button>
        )}
        <Button
          kind={others.length > 0 ? 'secondary' : 'primary'}
          onPress={() => buy.run([])}
          isPending={buy.isPending && !buy.input?.length}
        >
          {total ? t.offers.payNow({ price: formatMoney(total) }) : t.messages.payOffer}
        </Button>
        {code === undefined && (
          <Button kind="plain" onPress={() => setCode('')}>
            {t.coupons.code}
          </Button>
        )}
        {offer.allowed_actions.includes('withdraw') && (
          <Button kind="plain" onPress={() => setGivingUp(true)}>
            {t.offers.withdraw}
          </Button>
        )}
      </div>
      <ProblemNote error={buy.error} />
    </>
  );
}
