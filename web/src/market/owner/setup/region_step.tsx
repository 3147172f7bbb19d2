import { builtInLanguages } from '../../../texts/built_in';
import { currentLanguage } from '../../../texts/language';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { timeZones } from '../../../texts/time_zones';
import { Checkbox } from '../../../ui/forms/checkbox';
import { allCountries, countryChoices } from '../../countries';
import { allCurrencies } from '../../currencies';
import { europeanUnion } from '../duties/preset';
import { ChoiceSetting } from '../fields';
import type { StepProps } from './answers';
import { proposalsFor } from './proposals';

export function RegionStep({ answers, answer }: StepProps) {
  const t = useOwnerTexts().owner;
  const currencyNames = new Intl.DisplayNames(currentLanguage(), { type: 'currency' });
  const own = builtInLanguages.find(({ code }) => code === currentLanguage());
  const chosen = builtInLanguages.find(({ code }) => code === answers.language);
  return (
    <>
      <ChoiceSetting
        pointer="/countries"
        label={t.setup.country}
        choices={countryChoices(allCountries)}
        value={answers.country}
        onChange={(country) => answer(proposalsFor(country))}
      />
      <ChoiceSetting
        pointer="/languages"
        label={t.setup.language}
        hint={chosen?.machine_translated ? t.setup.machineTranslated : undefined}
        choices={builtInLanguages.map(({ code, name }) => ({ id: code, name }))}
        value={answers.language}
        onChange={(language) => answer({ language })}
      />
      {own && own !== chosen && (
        <Checkbox
          checked={answers.keepsOwnLanguage}
          onChange={({ target }) => answer({ keepsOwnLanguage: target.checked })}
        >
          {t.setup.keepLanguage({ language: own.name })}
        </Checkbox>
      )}
      <div className="side-by-side">
        <ChoiceSetting
          pointer="/currency"
          label={t.setup.currency}
          choices={allCurrencies.map((id) => ({ id, name: `${id} · ${currencyNames.of(id)}` }))}
          value={answers.currency}
          onChange={(currency) => answer({ currency })}
        />
        <ChoiceSetting
          pointer="/time_zone"
          label={t.parts.time_zone}
          choices={timeZones(answers.timeZone).map((id) => ({ id, name: id.replaceAll('_', ' ') }))}
          value={answers.timeZone}
          onChange={(timeZone) => answer({ timeZone })}
        />
      </div>
      {europeanUnion.includes(answers.country) && (
        <Checkbox checked={answers.hasEuDuties} onChange={({ target }) => answer({ hasEuDuties: target.checked })}>
          {t.setup.euDuties}
        </Checkbox>
      )}
    </>
  );
}
