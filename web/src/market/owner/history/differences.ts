/** Finds what has changed from one settings document to the next. */
import { childOf, isContainer, isSame } from '../document';

export interface Difference {
  /** The place in the earlier document. For an entry that was added to a list, it is the list. */
  pointer: string;
  /** Undefined for a value that was added. */
  before: unknown;
  /** Undefined for a value that was removed. */
  after: unknown;
}

/** Entries of a list are the same one if they have the same id or code. Others have only their content. */
const identityOf = (entry: unknown) => childOf(entry, 'id') ?? childOf(entry, 'code') ?? JSON.stringify(entry);

/** Returns the values that differ. For a list whose entries have changed places, it returns the list itself too. */
export function differences(before: unknown, after: unknown, pointer = ''): Difference[] {
  if (isSame(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after)) return listDifferences(before, after, pointer);
  if (!isContainer(before) || !isContainer(after)) return [{ pointer, before, after }];
  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  const stepTo = (key: string) => key.replace(/~/g, '~0').replace(/\//g, '~1');
  return [...keys].flatMap((key) => differences(before[key], after[key], `${pointer}/${stepTo(key)}`));
}

function listDifferences(before: unknown[], after: unknown[], pointer: string): Difference[] {
  const later = after.map(identityOf);
  const places = before.map((entry) => later.indexOf(identityOf(entry)));
  // An entry without an id, such as a fee rule, counts as edited if a new one has taken its place.
  before.forEach((entry, index) => {
    const isAnonymous = isContainer(entry) && !('id' in entry || 'code' in entry);
    if (places[index] === -1 && isAnonymous && index in after && !places.includes(index)) places[index] = index;
  });
  const kept = places.filter((place) => place >= 0);
  const added = after.filter((_, index) => !places.includes(index));
  const isReordered = kept.some((place, index) => place < (kept[index - 1] ?? 0));
  return [
    ...before.flatMap((entry, index) => differences(entry, after[places[index]!], `${pointer}/${index}`)),
    ...added.map((entry) => ({ pointer, before: undefined, after: entry })),
    ...(isReordered ? [{ pointer, before, after }] : []),
  ];
}
