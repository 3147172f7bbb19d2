/** Where the market trades: countries, currencies and time zone. */
import { currentLanguage } from '../../texts/language';
import { useOwnerTexts } from '../../texts/owner_texts';
import { deviceTimeZone, timeZones } from '../../texts/time_zones';
import { Button } from '../../ui/button';
import { allCountries, countryChoices } from '../countries';
import { allCurrencies } from '../currencies';
import { CodeList } from './code_list';
import { currencyChoices } from './currency_choices';
import { useDraft } from './draft';
import { europeanUnion } from './duties/preset';
import { ChoiceSetting } from './fields';
import { OwnerPage, Panel } from './owner_page';

export default function Regions() {
  const t = useOwnerTexts().editors.regions;
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Countries />
      <Currencies />
      <TimeZone />
    </OwnerPage>
  );
}

function Countries() {
  const t = useOwnerTexts().editors.regions;
  const { draft, change } = useDraft();
  const { countries } = draft;
  const set = (codes: string[]) => change((next) => (next.countries = codes));
  const actions = (
    <>
      <Button kind="plain" onPress={() => set([...new Set([...countries, ...europeanUnion])])}>
        {t.addUnion}
      </Button>
      {countries.length > 0 && (
        <Button kind="plain" onPress={() => set([])}>
          {t.allowAll}
        </Button>
      )}
    </>
  );
  return (
    <Panel title={t.countries} hint={t.countriesHint({ count: countries.length })} actions={actions}>
      <CodeList
        pointer="/countries"
        label={t.findCountry}
        choices={countryChoices(allCountries)}
        value={countries}
        onChange={set}
      />
    </Panel>
  );
}

function Currencies() {
  const t = useOwnerTexts().editors.regions;
  const { draft, change } = useDraft();
  const { currency, currencies } = draft;
  const choices = currencyChoices(allCurrencies);
  const set = (codes: string[]) => change((next) => (next.currencies = codes));
  const setMain = (code: string) =>
    change((next) => {
      next.currency = code;
      if (currencies.length > 0 && !currencies.includes(code)) next.currencies.push(code);
    });
  const actions = currencies.length > 0 && (
    <Button kind="plain" onPress={() => set([])}>
      {t.allowAll}
    </Button>
  );
  return (
    <Panel title={t.currencies} hint={t.currenciesHint({ count: currencies.length })} actions={actions}>
      <CodeList
        pointer="/currencies"
        label={t.findCurrency}
        choices={choices}
        required={currency}
        value={currencies}
        onChange={set}
      />
      <ChoiceSetting
        pointer="/currency"
        label={t.mainCurrency}
        hint={t.mainCurrencyHint}
        choices={choices}
        value={currency}
        onChange={setMain}
      />
    </Panel>
  );
}

/** Returns undefined for a zone that the server knows, but this browser does not. */
function timeIn(timeZone: string): string | undefined {
  try {
    return new Intl.DateTimeFormat(currentLanguage(), { timeStyle: 'short', timeZone }).format();
  } catch {
    return undefined;
  }
}

function TimeZone() {
  const t = useOwnerTexts().editors.regions;
  const { draft, change } = useDraft();
  const set = (zone: string) => change((next) => (next.time_zone = zone));
  const time = timeIn(draft.time_zone);
  const actions = deviceTimeZone() !== draft.time_zone && (
    <Button kind="plain" onPress={() => set(deviceTimeZone())}>
      {t.useDevice}
    </Button>
  );
  return (
    <Panel title={t.time} hint={t.timeHint} actions={actions}>
      <ChoiceSetting
        pointer="/time_zone"
        label={t.timeZone}
        hint={time && t.timeNow({ time })}
        choices={timeZones(draft.time_zone).map((id) => ({ id, name: id.replaceAll('_', ' ') }))}
        value={draft.time_zone}
        onChange={set}
      />
    </Panel>
  );
}
