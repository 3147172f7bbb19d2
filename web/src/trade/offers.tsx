/** The offers that one has made and received. */
import { useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Offer, OfferPage } from '../api/types';
import { useTexts } from '../texts/language';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { FilterChips } from './filter_chips';
import { OfferDetails } from './offer_card';
import { TradeTabs } from './trade_tabs';

type Filter = 'all' | 'toDo' | 'open' | 'bought' | 'ended';

const filters: Record<Filter, { status?: Exclude<Offer['status'], 'absent'>[]; needs_action?: 'true' }> = {
  all: {},
  toDo: { needs_action: 'true' },
  open: { status: ['pending_seller', 'pending_buyer', 'accepting', 'accepted', 'checking_out'] },
  bought: { status: ['ordered'] },
  ended: { status: ['rejected', 'withdrawn', 'expired', 'superseded'] },
};
const filterNames = Object.keys(filters) as Filter[];

export default function Offers() {
  const t = useTexts();
  const [address] = useSearchParams();
  const filter = filterNames.find((name) => name === address.get('show')) ?? 'all';
  const query = usePages(['offers', 'list', filter], (cursor): Promise<OfferPage> =>
    bodyOf(api.GET('/v1/offers', { params: { query: { cursor, ...filters[filter] } } })),
  );
  const none =
    filter === 'all' ? (
      <Message icon="sell" title={t.offers.none} text={t.offers.noneText} />
    ) : filter === 'toDo' ? (
      <Message icon="check" title={t.orders.none.toDo} />
    ) : (
      <Message icon="sell" title={t.offers.noneFound} />
    );
  return (
    <Page title={t.offers.title} width="medium">
      <TradeTabs current="offers" />
      {(filter !== 'all' || query.data?.length !== 0) && (
        <FilterChips
          label={t.orders.filter}
          names={filterNames}
          current={filter}
          textOf={(name) => t.offers.filters[name]}
          addressOf={(name) => (name === 'all' ? '/offers' : `/offers?show=${name}`)}
        />
      )}
      <Rows query={query} none={!query.hasNextPage && none}>
        {(offer) => (
          <li key={offer.id}>
            <OfferDetails offer={offer} />
          </li>
        )}
      </Rows>
    </Page>
  );
}
