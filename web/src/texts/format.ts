/** Money and dates in the language of the page. */
import { currentLanguage } from './language';

export interface Money {
  amount: number;
  currency: string;
}

const withoutDecimals = 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF'.split(' ');
const withThreeDecimals = 'BHD IQD JOD KWD LYD OMR TND'.split(' ');

/** The decimals of ISO 4217, which the server counts in (base/money.cpp). Intl has fewer for some, such as HUF. */
export function digitsOf(currency: string): number {
  if (withoutDecimals.includes(currency)) return 0;
  return withThreeDecimals.includes(currency) ? 3 : 2;
}

/** "€45.00"; for price stickers "€45". */
export function formatMoney({ amount, currency }: Money, form: 'full' | 'short' = 'full'): string {
  const value = amount / 10 ** digitsOf(currency);
  const digits = form === 'short' && Number.isInteger(value) ? 0 : digitsOf(currency);
  return new Intl.NumberFormat(currentLanguage(), {
    style: 'currency',
    currency,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  }).format(value);
}

/** Reads an amount as people type it: "12.50", "12,50", "1.250,00", "1250 €". Returns undefined if it is none. */
export function parseMoney(typed: string, currency: string): Money | undefined {
  const text = typed.replace(/[^\d.,]/g, '');
  if (!/\d/.test(text) || /-/.test(typed)) return undefined;
  // The last separator starts the decimals, unless three digits follow it and the currency has fewer.
  const form = digitsOf(currency) === 3 ? /^(.*?)(?:[.,](\d{0,3}))?$/ : /^(.*?)(?:[.,](\d{0,2}))?$/;
  const [, whole = '', decimals = ''] = text.match(form) ?? [];
  const value = Number(`${whole.replace(/[.,]/g, '')}.${decimals}`);
  return Number.isFinite(value) ? { amount: Math.round(value * 10 ** digitsOf(currency)), currency } : undefined;
}

/** The amount as it is typed into a field: "12.50" or "12,50". */
export function moneyForField({ amount, currency }: Money): string {
  const digits = digitsOf(currency);
  return new Intl.NumberFormat(currentLanguage(), {
    numberingSystem: 'latn', // the digits that `parseMoney` reads
    useGrouping: false,
    minimumFractionDigits: amount % 10 ** digits ? digits : 0,
  }).format(amount / 10 ** digits);
}

export function formatDate(time: string, style: Intl.DateTimeFormatOptions = { dateStyle: 'medium' }): string {
  return new Intl.DateTimeFormat(currentLanguage(), style).format(new Date(time));
}

/** The last second of the day in a date field, in the time zone of this device. */
export const endOfDay = (day?: string) => (day ? new Date(`${day}T23:59:59`).toISOString() : undefined);

/** The time for today, the weekday within a week, otherwise the date. */
export function formatRecent(time: string, now = new Date()): string {
  const days = (new Date(now).setHours(0, 0, 0, 0) - new Date(time).setHours(0, 0, 0, 0)) / 86_400_000;
  if (days < 1) return formatDate(time, { timeStyle: 'short' });
  if (days < 7) return formatDate(time, { weekday: 'short' });
  return formatDate(time, { day: 'numeric', month: 'short', year: days > 300 ? 'numeric' : undefined });
}

/** "4:05" */
export function formatCountdown(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const countryName = (code: string) =>
  new Intl.DisplayNames(currentLanguage(), { type: 'region' }).of(code) ?? code;
