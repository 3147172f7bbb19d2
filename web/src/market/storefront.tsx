/** The market's name, look, languages, categories and fees. The server writes them into every page. */
import { createContext, type CSSProperties, type ReactNode, useContext, useSyncExternalStore } from 'react';

import { currentLanguage } from '../texts/language';
import type { Category, CategoryField, Palette, Storefront, Translated } from './settings';
import { listen, storefront } from './storefront_store';

export type * from './settings';
export { loadStorefront, reloadStorefront, setStorefront, storefront } from './storefront_store';

const Previewed = createContext<Storefront | undefined>(undefined);

export function useStorefront(): Storefront {
  const saved = useSyncExternalStore(listen, storefront);
  return useContext(Previewed) ?? saved;
}

/** Returns the owner's colours as styles/tokens.css reads them, on the root or on an element with `data-palette`. */
export const paletteProperties = (palette: Palette): Record<string, string> =>
  Object.fromEntries(
    (['light', 'dark'] as const).flatMap((scheme) =>
      Object.entries(palette[scheme]).map(([name, colour]) => [`--${scheme}-${name.replaceAll('_', '-')}`, colour]),
    ),
  );

/** Shows its children with settings that are not saved yet. */
export function StorefrontPreview({ value, children }: { value: Storefront; children: ReactNode }) {
  return (
    <Previewed value={value}>
      <div data-palette style={paletteProperties(value.palette) as CSSProperties}>
        {children}
      </div>
    </Previewed>
  );
}

/** Returns the language in which `translate` shows a text: the page's, the market's first, English, or any. */
export function languageOf(texts: Translated): string | undefined {
  return [currentLanguage(), storefront().languages[0]?.code, 'en', ...Object.keys(texts)].find(
    (code) => code && texts[code],
  );
}

export const translate = (texts: Translated): string => texts[languageOf(texts) ?? ''] ?? '';

export const pictureUrl = (hash: string) => `/v1/market/pictures/${hash}`;

/** Returns the category after its ancestors. For a category that was deleted, it returns those that remain. */
export function pathTo(id: string, categories = storefront().categories): Category[] {
  const next = categories.find((one) => id === one.id || id.startsWith(`${one.id}.`));
  return next ? [next, ...pathTo(id, next.children)] : [];
}

/** Returns the fields of a category after those that it inherits, also the retired ones. Its own copy of one wins. */
export function fieldsOf(category: string, categories = storefront().categories): CategoryField[] {
  const all = pathTo(category, categories).flatMap((one) => one.fields);
  return [...new Map(all.map((field) => [field.id, field])).values()];
}

/** Returns true for an amount of the safeguards that limits nothing. */
export const isLifted = (amount: number): boolean => amount >= 1_000_000_000_000;
