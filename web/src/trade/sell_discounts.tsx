/** The seller's discounts by the number of items. */
import { useQuery, useQueryClient } from '@tanstack/react-query';

import { api, bodyOf, type Problem } from '../api/client';
import { useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { Form } from '../ui/forms/form';
import { WholeNumberField } from '../ui/forms/whole_number_field';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { discountsQuery, type Tier } from './bundle_link';

/** The form also has the numbers that were set through the API. */
const usualCounts = [2, 3, 5];

export default function SellDiscounts() {
  const t = useTexts();
  const seller = useMe()?.id ?? '';
  const query = useQuery({ ...discountsQuery(seller), enabled: !!seller });
  return (
    <Page title={t.bundles.settings} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <Load query={query}>{(tiers) => <DiscountForm seller={seller} saved={tiers} />}</Load>
    </Page>
  );
}

function DiscountForm({ seller, saved }: { seller: string; saved: Tier[] }) {
  const t = useTexts();
  const client = useQueryClient();
  const counts = [...new Set([...usualCounts, ...saved.map(({ items_min }) => items_min)])].sort((a, b) => a - b);
  async function save(values: Record<string, string>) {
    const tiers = counts
      .map((count) => ({ items_min: count, percent_off: Number(values[`from${count}`]) }))
      .filter(({ percent_off }) => percent_off > 0);
    const now = await bodyOf(api.PUT('/v1/me/seller/bundle-discounts', { body: { tiers } })).catch((error: Problem) => {
      for (const one of error.errors)
        one.pointer = `/from${(tiers[Number(one.pointer.split('/')[2])] ?? tiers.at(-1))?.items_min}`;
      throw error;
    });
    client.setQueryData(discountsQuery(seller).queryKey, now.tiers);
    notify(t.sell.saved);
  }
  return (
    <Form submit={t.actions.save} onSubmit={save}>
      <p className="quiet">{t.bundles.settingsText}</p>
      {counts.map((count) => (
        <WholeNumberField
          key={count}
          name={`from${count}`}
          label={t.bundles.percentFrom({ count })}
          placeholder={t.bundles.none}
          defaultValue={saved.find(({ items_min }) => items_min === count)?.percent_off.toString()}
        />
      ))}
    </Form>
  );
}
