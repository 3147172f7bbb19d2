/** What stands between the head of a conversation and its messages: the thing, and the way to the next step. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { listingQuery, useMe } from '../api/queries';
import type { Room } from '../api/types';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { SoldPicture } from '../trade/order_items';
import { Button } from '../ui/button';
import { OfferForm } from '../ui/forms/offer_form';
import { Icon } from '../ui/icons';
import { LinePicture } from '../ui/line_picture';
import { type Deal, isOpenOffer, isOpenOrder } from './deal_queries';

/** Shows the order while there is one, and else the listing, for which the buyer can make an offer here. */
export function DealSubject({ room, deal }: { room: Room; deal: Deal }) {
  const t = useTexts();
  const isBuyer = useMe()?.id === room.participants[0];
  const [isOffering, setOffering] = useState(false);
  const id = room.context.listing_id ?? '';
  const listing = useQuery({ ...listingQuery(id), enabled: !!id, retry: false }).data;
  const isForSale = listing?.status === 'published' && listing.available > 0;
  const order = deal.orders.at(-1)?.order;
  const line = order?.lines.find((one) => one.listing_id === id) ?? order?.lines[0];
  if (order && line && (isOpenOrder(order) || !isForSale)) {
    const count = order.lines.length - 1;
    return (
      <div className="deal-subject">
        <Link to={`/orders/${order.id}`}>
          <SoldPicture order={order} line={line} />
          <span>
            <strong>{count > 0 ? t.messages.andMore({ title: line.title, count }) : line.title}</strong>
            <span className="quiet">
              {formatMoney(order.totals.total)} · {t.orders.statuses[order.status]}
            </span>
          </span>
          <Icon name="forward" />
        </Link>
      </div>
    );
  }
  if (!listing) return null;
  const takesOffers = isForSale && listing.way_to_sell === 'buy' && !listing.auction && listing.allow_offers !== false;
  const canOffer = isBuyer && takesOffers && !room.blocked && deal.isLoaded && !deal.offers.some(isOpenOffer);
  return (
    <div className="deal-subject">
      <Link to={`/listings/${id}`}>
        <LinePicture id={id} />
        <span>
          <strong>{listing.title}</strong>
          <span className="quiet">{formatMoney(isBuyer ? listing.buyer_price : listing.price)}</span>
        </span>
      </Link>
      {canOffer && !isOffering && <Button onPress={() => setOffering(true)}>{t.offers.make}</Button>}
      {canOffer && isOffering && (
        <OfferForm
          about={[listing]}
          listPrice={listing.price}
          onSend={async (amount) => {
            const params = { path: { id }, header: keyed };
            await bodyOf(api.POST('/v1/listings/{id}/offers', { params, body: { amount } }));
            await deal.reload();
            setOffering(false);
          }}
          onCancel={() => setOffering(false)}
        />
      )}
    </div>
  );
}

/** Floats over the messages while the element with the buttons of the next step is out of sight. */
export function NextStepLink({ target, name }: { target: string; name: string }) {
  const t = useTexts();
  const [isInSight, setInSight] = useState(true);
  useEffect(() => {
    const element = document.getElementById(target);
    if (!element) return;
    const observer = new IntersectionObserver((changes) => setInSight((changes.at(-1)?.intersectionRatio ?? 1) > 0.3), {
      threshold: [0, 0.3],
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [target]);
  if (isInSight) return null;
  return (
    <a
      className="button primary deal-jump"
      href={`#${target}`}
      onClick={(event) => {
        event.preventDefault();
        const element = document.getElementById(target);
        element?.focus({ preventScroll: true });
        element?.scrollIntoView({ block: 'nearest' });
      }}
    >
      <span className="hidden">{t.messages.nextStep}: </span>
      {name}
      <Icon name="forward" />
    </a>
  );
}
