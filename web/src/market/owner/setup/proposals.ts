/** Proposes a language, a currency and a time zone for a market in a country. */
import { builtInLanguages } from '../../../texts/built_in';
import { timeZonesOf } from '../../countries';

/** The countries of each currency. Browsers know a country's language and time zones, but not its money. */
const countriesByCurrency = `
  EUR AD AT AX BE BG BL CY DE EE ES FI FR GF GP GR HR IE IT LT LU LV MC ME MF MQ MT NL PM PT RE SI SK SM VA XK YT,
  XOF BF BJ CI GW ML NE SN TG, XAF CF CG CM GA GQ TD, XCD AG AI DM GD KN LC MS VC, XPF NC PF WF,
  AUD AU KI NR TV, CHF CH LI, DKK DK FO GL, GBP GB GG IM JE, NOK NO SJ, NZD CK NU NZ,
  AED AE, AFN AF, ALL AL, AMD AM, AOA AO, ARS AR, AZN AZ, BAM BA, BBD BB, BDT BD, BHD BH, BND BN, BOB BO, BRL BR,
  BSD BS, BWP BW, BYN BY, BZD BZ, CAD CA, CDF CD, CLP CL, CNY CN, COP CO, CRC CR, CVE CV, CZK CZ, DOP DO, DZD DZ,
  EGP EG, ETB ET, FJD FJ, GEL GE, GHS GH, GIP GI, GNF GN, GTQ GT, HKD HK, HNL HN, HTG HT, HUF HU, IDR ID, ILS IL,
  INR IN, IQD IQ, ISK IS, JMD JM, JOD JO, JPY JP, KES KE, KGS KG, KHR KH, KRW KR, KWD KW, KZT KZ, LAK LA, LBP LB,
  LKR LK, MAD MA, MDL MD, MGA MG, MKD MK, MMK MM, MNT MN, MOP MO, MUR MU, MVR MV, MXN MX, MYR MY, MZN MZ, NAD NA,
  NGN NG, NIO NI, NPR NP, OMR OM, PEN PE, PGK PG, PHP PH, PKR PK, PLN PL, PYG PY, QAR QA, RON RO, RSD RS, RUB RU,
  RWF RW, SAR SA, SEK SE, SGD SG, THB TH, TND TN, TRY TR, TTD TT, TWD TW, TZS TZ, UAH UA, UGX UG, UYU UY, UZS UZ,
  VND VN, ZAR ZA, ZMW ZM`;

function currencyIn(country: string): string {
  const groups = countriesByCurrency.split(',').map((group) => group.trim().split(' '));
  return groups.find((group) => group.includes(country))?.[0] ?? 'USD';
}

/** Browsers sort a country's zones by name. These are the most populous where that is not the first. */
const mainZones = `America/New_York America/Toronto America/Mexico_City America/Sao_Paulo America/Santiago
  America/Buenos_Aires America/Argentina/Buenos_Aires Australia/Sydney Europe/Madrid Europe/Lisbon Europe/Moscow
  Asia/Kuala_Lumpur Asia/Nicosia Asia/Tashkent Asia/Ulaanbaatar`.split(/\s+/);

function timeZoneIn(locale: Intl.Locale): string {
  const own = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const zones = timeZonesOf(locale);
  return [own, ...mainZones].find((zone) => zones.includes(zone)) ?? zones[0] ?? own;
}

export function proposalsFor(country: string) {
  const locale = new Intl.Locale('und', { region: country }).maximize();
  const language = builtInLanguages.some(({ code }) => code === locale.language) ? locale.language : 'en';
  return { country, language, currency: currencyIn(country), timeZone: timeZoneIn(locale) };
}
