/** The auctions in which one has bid. */
import { Link } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { useTexts } from '../texts/language';
import { TradeTabs } from '../trade/trade_tabs';
import { Picture, Price } from '../ui/listing';
import { NotFound } from '../ui/not_found';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { Standing } from './bidding';
import { progressText } from './progress';
import type { Auction } from './queries';

export default function MyBids() {
  const t = useTexts();
  const query = usePages<Auction>(
    ['my bids'],
    (cursor) => bodyOf(api.GET('/v1/me/bids', { params: { query: { cursor } } })),
    {
      refetchInterval: 15_000,
    },
  );
  if (query.error instanceof Problem && query.error.status === 404) return <NotFound />;
  return (
    <Page title={t.auctions.myBids} width="medium">
      <TradeTabs current="bids" />
      <Rows query={query} none={<Message icon="tag" title={t.auctions.none} text={t.auctions.noneText} />}>
        {(auction) => (
          <li key={auction.listing_id}>
            <Link className="row" to={`/listings/${auction.listing_id}`}>
              <Picture category="other" id={auction.listing_id} images={auction.cover ? [auction.cover] : []} />
              <span className="row-text">
                <strong>{auction.title}</strong>
                <span className="quiet">{progressText(t, auction, Date.parse(auction.now))}</span>
                <Standing auction={auction} />
              </span>
              <Price price={auction.buyer_price} />
            </Link>
          </li>
        )}
      </Rows>
    </Page>
  );
}
