/** The language and the time zone in which the market writes to a person. */
import { useQueryClient } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { chooseLanguage, currentTexts, useTexts } from '../texts/language';
import { matchLanguage } from '../texts/locale';
import { timeZones } from '../texts/time_zones';
import { Form } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { notify } from '../ui/notices';

export function LanguageAndTime() {
  const t = useTexts();
  const client = useQueryClient();
  const me = useMe()!;
  const market = useStorefront();
  const codes = market.languages.map(({ code }) => code);
  const language = matchLanguage([me.locale ?? ''], codes) ?? codes[0];
  const zone = me.time_zone ?? market.time_zone;

  async function save({ locale = '', time_zone }: Record<string, string>) {
    const changed = await bodyOf(api.PATCH('/v1/me', { body: { locale, time_zone } }));
    client.setQueryData(['me'], changed);
    await chooseLanguage(locale);
    notify(currentTexts().account.saved);
  }
  return (
    <section aria-labelledby="language-and-time">
      <h2 id="language-and-time">{t.account.languageAndTime}</h2>
      <Form submit={t.account.apply} onSubmit={save}>
        <p className="quiet">{t.account.languageAndTimeHint}</p>
        <div className="side-by-side">
          <Select
            key={language}
            name="locale"
            label={t.account.language}
            choices={market.languages.map(({ code, name }) => ({ id: code, name }))}
            defaultValue={language}
          />
          <Select
            name="time_zone"
            label={t.account.timeZone}
            choices={timeZones(zone).map((id) => ({ id, name: id.replaceAll('_', ' ') }))}
            defaultValue={zone}
          />
        </div>
      </Form>
    </section>
  );
}
