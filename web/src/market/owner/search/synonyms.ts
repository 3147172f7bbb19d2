/** Synonyms as the owner types them: one group in a line, with commas between its words. Pure functions. */
import { limits } from '../limits';

export type Groups = string[][];

/** Also takes the separators of a list from a spreadsheet, and the commas of Chinese and Arabic. */
export function readGroup(line: string): string[] {
  const synonyms = line.split(/[,;\t，、،]/).map((one) => one.trim().replace(/\s+/g, ' '));
  return synonyms.filter(Boolean);
}

export const readGroups = (text: string): Groups =>
  text
    .split('\n')
    .map(readGroup)
    .filter((group) => group.length > 0);

export const writeGroups = (groups: Groups) => groups.map((group) => `${group.join(', ')}\n`).join('');

const isEqual = (one: string, other: string) => one.toLowerCase() === other.toLowerCase();

const groupWith = (groups: Groups, words: string) => groups.find((group) => group.some((one) => isEqual(one, words)));

export const hasSynonym = (groups: Groups, words: string) => !!groupWith(groups, words);

/** Adds `words` to the group of `known`, or starts a group with both. */
export function withSynonym(groups: Groups, words: string, known: string): Groups {
  const group = groupWith(groups, known);
  if (group?.some((one) => isEqual(one, words))) return groups;
  if (!group || group.length >= limits.synonyms) return [[known, words], ...groups];
  return groups.map((one) => (one === group ? [...one, words] : one));
}

/** Returns why the server would refuse a group. */
export function mistakeIn(group: string[]) {
  const isLong = (one: string) => one.split(' ').length > limits.synonymWords || [...one].length > limits.synonymLength;
  if (group.length === 1) return 'alone';
  if (group.length > limits.synonyms) return 'many';
  if (group.some(isLong)) return 'long';
  if (new Set(group.map((one) => one.toLowerCase())).size < group.length) return 'twice';
}

/** Returns the first mistake in a text, with the number of its line. */
export function firstMistakeIn(text: string) {
  let count = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const group = readGroup(line);
    if (group.length > 0) ++count;
    const mistake = count > limits.synonymGroups ? 'groups' : mistakeIn(group);
    if (mistake) return { mistake, line: index + 1, start: line.trim().slice(0, 30) } as const;
  }
}
