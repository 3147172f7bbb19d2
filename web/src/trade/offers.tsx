/** The offers that one has made and received. */
import { api, bodyOf } from '../api/client';
import type { OfferPage } from '../api/types';
import { useTexts } from '../texts/language';
import { Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { OfferDetails } from './offer_card';
import { TradeTabs } from './trade_tabs';

export default function Offers() {
  const t = useTexts();
  const query = usePages(['offers'], (cursor): Promise<OfferPage> =>
    bodyOf(api.GET('/v1/offers', { params: { query: { cursor } } })),
  );
  return (
    <Page title={t.offers.title} width="medium">
      <TradeTabs current="offers" />
      <Rows query={query} none={<Message icon="sell" title={t.offers.none} text={t.offers.noneText} />}>
        {(offer) => (
          <li key={offer.id}>
            <OfferDetails offer={offer} />
          </li>
        )}
      </Rows>
    </Page>
  );
}
