/** The API has members for the English and the German text of a legal page, and a map for the other languages. */
import type { Translated } from './storefront';

export interface LegalTexts {
  en?: string;
  de?: string | null;
  others?: Record<string, string> | null;
}

/** Without an English text, the server repeats another one in `en`. That copy is left out. */
export function textsByLanguage({ en, de, others }: LegalTexts): Translated {
  const texts: Translated = { ...(de && { de }), ...others };
  return en && !Object.values(texts).includes(en) ? { en, ...texts } : texts;
}

/** Takes pairs of a language and its text, and leaves out empty texts. */
export function legalTextsOf(texts: [string, string][]): LegalTexts {
  const { en, de, ...others } = Object.fromEntries(texts.filter(([, text]) => text.trim()));
  return { en, de, others: Object.keys(others).length ? others : undefined };
}
