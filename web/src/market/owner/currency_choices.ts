import { currentLanguage } from '../../texts/language';
import { allCurrencies } from '../currencies';
import type { Settings } from './settings';

/** Names such as "CHF · Swiss Franc". */
export function currencyChoices(codes: string[]) {
  const names = new Intl.DisplayNames(currentLanguage(), { type: 'currency', fallback: 'none' });
  return codes.map((id) => ({ id, name: [id, names.of(id)].filter(Boolean).join(' · ') }));
}

/** The currencies that a document allows, the main one first. `chosen` is among them even if it is not allowed. */
export const currenciesOf = ({ currency, currencies }: Settings, chosen: string | null) => [
  ...new Set([currency, ...(currencies.length > 0 ? currencies : allCurrencies), chosen ?? currency]),
];
