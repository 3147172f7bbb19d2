/** The codes and names of languages, as far as the browser knows them. */
import { limits } from '../limits';

const nameIn = (language: string, code: string) =>
  new Intl.DisplayNames(language, { type: 'language', fallback: 'none' }).of(code);

/** The name of a language in the language itself: "Italiano". */
export function nativeName(code: string): string {
  const name = nameIn(code, code) ?? code;
  return name.charAt(0).toLocaleUpperCase(code) + name.slice(1, limits.languageNameLength);
}

/** Reads the language from names such as "it.json", "texts-pt_BR.json" and "it (1).json". */
export function codeInFileName(name: string): string | undefined {
  const stem = name.replace(/( ?\(\d+\))?(\.json)?(\.txt)?$/i, '');
  const [, tag] = stem.match(/(?:^|[-_. ])([a-z]{2,3}[-_](?:[A-Z]{2}|[A-Z][a-z]{3}|\d{3})|[a-z]{2,3})$/) ?? [];
  const [code] = tag ? Intl.getCanonicalLocales(tag.replace('_', '-')) : [];
  return code && nameIn('en', code) ? code : undefined;
}

/** The languages with a code of two letters, and `others`, sorted by their names in `language`. */
export function languageChoices(language: string, others: string[]) {
  const names = new Intl.DisplayNames(language, { type: 'language', fallback: 'none' });
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  const known = letters.flatMap((first) => letters.map((second) => first + second)).filter((code) => names.of(code));
  return [...new Set([...Intl.getCanonicalLocales(known), ...others])]
    .map((id) => ({ id, name: names.of(id) ?? id }))
    .sort((one, other) => one.name.localeCompare(other.name, language));
}
