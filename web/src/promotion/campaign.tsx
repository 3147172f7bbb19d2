/** One campaign: its totals, a plot of its days, and its settings. */
import '../ui/account.css';
import './campaign.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useParams } from 'react-router';

import { api, bodyOf, serverNow } from '../api/client';
import type { Campaign, CampaignSettings } from '../api/types';
import { formatDate, formatMoney } from '../texts/format';
import { currentLanguage } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { CampaignForm, useCampaignName } from './campaign_form';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';

const actions = ['start', 'resume', 'pause', 'end'] as const;
const figures = ['impressions', 'clicks', 'spent'] as const;
type Figure = (typeof figures)[number];

const polled = { staleTime: 0, refetchInterval: 10_000 };
const dayMs = 86_400_000;
const [daysMin, daysMax] = [7, 31];

export default function CampaignPage() {
  const t = useToolTexts();
  const params = { path: { id: useParams().id! } };
  const query = useQuery({
    queryKey: ['campaign', params],
    queryFn: () => bodyOf(api.GET('/v1/campaigns/{id}', { params })),
    ...polled,
  });
  const act = useAction(async (action: (typeof actions)[number]) => {
    await bodyOf(api.POST(`/v1/campaigns/{id}/${action}`, { params }));
    await query.refetch();
  });
  async function save(body: CampaignSettings) {
    await bodyOf(api.PATCH('/v1/campaigns/{id}', { params, body }));
    await query.refetch();
    notify(t.sell.saved);
  }
  return (
    <Page
      title={useCampaignName(query.data?.listing_ids)}
      width="medium"
      above={<BackLink to="/sell/campaigns" name={t.ads.title} />}
    >
      <Load query={query}>
        {(campaign) => (
          <>
            <div className="toolbar">
              <p className="campaign-status" role="status">
                <strong>{t.ads.statuses[campaign.status]}</strong> ·{' '}
                {t.ads.spentOf({ spent: formatMoney(campaign.spent), budget: formatMoney(campaign.budget) })}
              </p>
              {actions
                .filter((one) => campaign.allowed_actions.includes(one))
                .map((one) => (
                  <Button key={one} onPress={() => act.run(one)} isPending={act.isPending && act.input === one}>
                    {t.ads.actions[one]}
                  </Button>
                ))}
            </div>
            <ProblemNote error={act.error} />
            {campaign.is_out_of_credit && <ProblemNote>{t.ads.outOfCredit}</ProblemNote>}
            <Plot campaign={campaign} />
            {campaign.allowed_actions.includes('edit') && (
              <section aria-labelledby="settings">
                <h2 id="settings">{t.ads.settings}</h2>
                <CampaignForm
                  saved={campaign}
                  currency={campaign.bid.currency}
                  submit={t.actions.save}
                  onSubmit={save}
                />
              </section>
            )}
          </>
        )}
      </Load>
    </Page>
  );
}

/** The totals choose the figure that the bars show. Screen readers read the bars as a list. */
function Plot({ campaign }: { campaign: Campaign }) {
  const t = useToolTexts().ads;
  const [shown, setShown] = useState<Figure>('impressions');
  const params = { path: { id: campaign.id }, query: { limit: daysMax } };
  const query = useQuery({
    queryKey: ['campaign days', params],
    queryFn: () => bodyOf(api.GET('/v1/campaigns/{id}/stats', { params })),
    ...polled,
  });
  const valueOf = (sums: Pick<Campaign, Figure>, figure: Figure) =>
    figure === 'spent' ? sums.spent.amount : sums[figure];
  const format = (amount: number, figure = shown) =>
    figure === 'spent' ? formatMoney({ ...campaign.spent, amount }) : amount.toLocaleString(currentLanguage());

  const counted = new Map(query.data?.data.map((one) => [Date.parse(one.day) / dayMs, valueOf(one, shown)]));
  const first = Math.floor(Date.parse(campaign.created_at) / dayMs);
  const last = Math.max(first, ...counted.keys(), campaign.status === 'active' ? Math.floor(serverNow() / dayMs) : 0);
  const length = Math.min(Math.max(last - first + 1, daysMin), daysMax);
  const days = Array.from({ length }, (_, index) => last - length + 1 + index).map((day) => ({
    name: formatDate(new Date(day * dayMs).toISOString(), { day: 'numeric', month: 'short', timeZone: 'UTC' }),
    value: counted.get(day) ?? 0,
  }));
  const highest = Math.max(1, ...days.map(({ value }) => value));
  return (
    <div className="plot">
      <div className="plot-totals">
        {figures.map((one) => (
          <button key={one} type="button" aria-pressed={one === shown} onClick={() => setShown(one)}>
            {t.figures[one]} <strong>{format(valueOf(campaign, one), one)}</strong>
          </button>
        ))}
      </div>
      <ProblemNote error={query.error} />
      <p className="plot-axis" aria-hidden="true">
        <span>{format(highest)}</span>
        <span>{t.byDay({ figure: t.figures[shown] })}</span>
      </p>
      <ol aria-label={t.byDay({ figure: t.figures[shown] })}>
        {days.map(({ name, value }) => (
          <li key={name} title={`${name}: ${format(value)}`} style={{ height: `${(100 * value) / highest}%` }}>
            <span className="hidden">{`${name}: ${format(value)}`}</span>
          </li>
        ))}
      </ol>
      <p className="plot-axis" aria-hidden="true">
        <span>{days[0]!.name}</span>
        <span>{days.at(-1)!.name}</span>
      </p>
    </div>
  );
}
