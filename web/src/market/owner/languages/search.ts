/** Finds texts by their words and keys. Pure functions. */
import { fold } from '../fold';
import type { Messages } from './text_file';

export const selections = ['shop', 'mail', 'owner', 'changed', 'untranslated'] as const;
export type Selection = (typeof selections)[number] | 'all';

export interface Catalogue {
  originals: Messages;
  builtIn: Messages;
  own: Messages;
}

function areaOf(key: string): Selection {
  if (key.startsWith('mail.')) return 'mail';
  return /^(owner|setup|editors)\./.test(key) ? 'owner' : 'shop';
}

function isSelected(key: string, selection: Selection, { originals, builtIn, own }: Catalogue): boolean {
  if (selection === 'changed') return key in own;
  if (selection === 'untranslated') return !(key in own) && builtIn[key] === originals[key];
  return selection === 'all' || selection === areaOf(key);
}

/** Returns the keys of the texts that have all the words. Exact matches come first, the owner's pages last. */
export function findTexts(catalogue: Catalogue, typed: string, selection: Selection): string[] {
  const { originals, builtIn, own } = catalogue;
  const phrase = fold(typed.trim());
  const found = Object.keys({ ...originals, ...own })
    .filter((key) => isSelected(key, selection, catalogue))
    .map((key) => ({ key, texts: [key, originals[key], builtIn[key], own[key]].map((text) => fold(text ?? '')) }))
    .filter(({ texts }) => phrase.split(/\s+/).every((word) => texts.some((text) => text.includes(word))));
  const rank = ({ key, texts }: (typeof found)[number]) =>
    (phrase && texts.includes(phrase) ? 0 : 2) + (areaOf(key) === 'owner' ? 1 : 0);
  return found.sort((one, other) => rank(one) - rank(other)).map(({ key }) => key);
}
