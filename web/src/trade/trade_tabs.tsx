import './order.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { Count } from '../ui/shell';
import { summaryQuery } from './has_orders';
import { useOffersToDo } from './offer_query';

/** Switches between one's purchases, sales, offers and bids. */
export function TradeTabs({ current }: { current: 'buyer' | 'seller' | 'offers' | 'bids' }) {
  const t = useTexts();
  const { data } = useQuery(summaryQuery);
  const offers = useOffersToDo();
  const counts = { buyer: data?.buyer.need_action ?? 0, seller: data?.seller.need_action ?? 0, offers, bids: 0 };
  const hasBids = !!useStorefront().auctions || current === 'bids';
  const tabs = [
    ['buyer', '/orders?role=buyer', t.orders.roles.buyer],
    ['seller', '/orders?role=seller', t.orders.roles.seller],
    ['offers', '/offers', t.offers.title],
    ...(hasBids ? [['bids', '/bids', t.auctions.myBids] as const] : []),
  ] as const;
  return (
    <nav className="tabs" aria-label={t.orders.title}>
      {tabs.map(([id, to, name]) => (
        <Link key={id} to={to} aria-current={id === current ? 'page' : undefined}>
          {name}
          <Count count={counts[id]} text={t.nav.toDo({ count: counts[id] })} />
        </Link>
      ))}
    </nav>
  );
}
