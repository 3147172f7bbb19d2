/** The switch with which a seller pauses all listings. */
import { useQuery, useQueryClient } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { reloadAccountData, vacationQuery } from '../api/queries';
import { endOfDay, formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { BackLink, Load, Page } from '../ui/page';

export default function SellVacation() {
  const t = useTexts();
  const client = useQueryClient();
  const query = useQuery(vacationQuery);
  const isAway = query.data?.status === 'away';
  async function toggle({ until }: Record<string, string>) {
    const path = '/v1/me/seller/vacation';
    const next = isAway
      ? await bodyOf(api.DELETE(path))
      : await bodyOf(api.POST(path, { body: { until: endOfDay(until) } }));
    client.setQueryData(vacationQuery.queryKey, next);
    for (const key of ['my listings', 'listings']) reloadAccountData(key);
  }
  return (
    <Page title={t.vacation.title} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <Load query={query}>
        {({ vacation_until }) => (
          <Form submit={isAway ? t.vacation.end : t.vacation.start} onSubmit={toggle}>
            <p role="status">
              {!isAway
                ? t.vacation.text
                : vacation_until
                  ? t.vacation.awayUntil({ day: formatDate(vacation_until) })
                  : t.vacation.away}
            </p>
            <p className="quiet">{t.vacation.orders}</p>
            {!isAway && <Field name="until" type="date" label={t.vacation.lastDay} />}
          </Form>
        )}
      </Load>
    </Page>
  );
}
