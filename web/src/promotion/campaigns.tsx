/** The seller's advertising campaigns, and a form for a new one. */
import '../ui/account.css';
import './campaign.css';

import { Link, useNavigate } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import type { Campaign, CampaignSettings } from '../api/types';
import { useStorefront } from '../market/storefront';
import { colon, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { CampaignForm, useCampaignName } from './campaign_form';
import { BackLink, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';

export default function Campaigns() {
  const t = useToolTexts();
  const navigate = useNavigate();
  const { currency } = useStorefront();
  const query = usePages(['campaigns'], (cursor) =>
    bodyOf(api.GET('/v1/campaigns', { params: { query: { cursor } } })),
  );
  async function start(body: CampaignSettings) {
    const { id } = await bodyOf(api.POST('/v1/campaigns', { params: { header: keyed }, body }));
    // If this fails, the next page shows the draft with a button to start it.
    await api.POST('/v1/campaigns/{id}/start', { params: { path: { id } } }).catch(() => undefined);
    navigate(`/sell/campaigns/${id}`);
  }
  return (
    <Page title={t.ads.title} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <p className="quiet">{t.ads.text}</p>
      <Rows query={query} none={t.ads.none}>
        {(campaign) => <CampaignRow key={campaign.id} campaign={campaign} />}
      </Rows>
      <section aria-labelledby="new-campaign">
        <h2 id="new-campaign">{t.ads.new}</h2>
        <CampaignForm currency={currency} submit={t.ads.actions.start} onSubmit={start} />
      </section>
    </Page>
  );
}

function CampaignRow({ campaign }: { campaign: Campaign }) {
  const t = useToolTexts().ads;
  return (
    <li>
      <Link className="row" to={`/sell/campaigns/${campaign.id}`}>
        <span className="row-text">
          <strong>{useCampaignName(campaign.listing_ids)}</strong>
          <span className="quiet">
            {t.statuses[campaign.status]} · {t.figures.clicks}{colon()} {campaign.clicks} ·{' '}
            {t.spentOf({ spent: formatMoney(campaign.spent), budget: formatMoney(campaign.budget) })}
          </span>
        </span>
      </Link>
    </li>
  );
}
