/** Reads, compares and merges settings documents. Pure functions. */
import type { Member, Part, Settings } from './settings';

export const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** Compares JSON values. The order of an object's members does not count. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (!isContainer(one) || !isContainer(other)) return false;
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every((key) => isSame(one[key], other[key]));
}

/** The steps of a JSON pointer (RFC 6901). */
export const stepsOf = (pointer: string) =>
  pointer
    .split('/')
    .slice(1)
    .map((step) => step.replace(/~1/g, '/').replace(/~0/g, '~'));

export const childOf = (value: unknown, step: string) => (isContainer(value) ? value[step] : undefined);

export const valueAt = (document: unknown, pointer: string) => stepsOf(pointer).reduce(childOf, document);

export const isWithin = (pointer: string, outer: string) => pointer === outer || pointer.startsWith(`${outer}/`);

export const changedMembers = (before: Settings, after: Settings) =>
  (Object.keys(after) as Member[]).filter((member) => !isSame(before[member], after[member]));

export function changedParts(before: Settings, after: Settings): Part[] {
  const apart = (document: Settings) => ({
    ...document,
    languages: document.languages.map((language) => ({ ...language, synonyms: null })),
    synonyms: Object.fromEntries(
      document.languages.flatMap(({ code, synonyms }) => (synonyms ? [[code, synonyms]] : [])),
    ),
  });
  return changedMembers(apart(before), apart(after));
}

/**
 * Applies the changes from `base` to `mine` to `theirs`, member by member. Lists are not merged, since their entries
 * have no identity that survives a reordering. `contested` has the members in which mine replace a change of theirs.
 */
export function merge(base: Settings, mine: Settings, theirs: Settings) {
  const changed = changedMembers(base, mine);
  const merged: Settings = { ...theirs, ...Object.fromEntries(changed.map((member) => [member, mine[member]])) };
  const contested = changedMembers(base, theirs).filter((member) => !isSame(merged[member], theirs[member]));
  return { merged, contested };
}
