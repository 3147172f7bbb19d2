import { expect, test } from 'vitest';

import { changedParts } from '../src/market/owner/document';
import { pageOf } from '../src/market/owner/places';
import { firstMistakeIn, readGroups, withSynonym, writeGroups } from '../src/market/owner/search/synonyms';
import type { Settings } from '../src/market/owner/settings';

const groups = [
  ['sofa', 'couch'],
  ['PS5', 'PlayStation 5'],
];

test('synonyms are read as people type and paste them', () => {
  expect(readGroups(writeGroups(groups))).toEqual(groups);
  expect(readGroups(' sofa ;couch,\r\n\n,\nPS5\tPlayStation   5')).toEqual(groups);
});

test('a new synonym joins the group of the known word, or starts one', () => {
  expect(withSynonym(groups, 'settee', 'Couch')[0]).toEqual(['sofa', 'couch', 'settee']);
  expect(withSynonym(groups, 'Sofa', 'couch')).toEqual(groups);
  expect(withSynonym(groups, 'pram', 'stroller')).toEqual([['stroller', 'pram'], ...groups]);
});

test.each([
  ['sofa couch', 'alone'],
  ['1,2,3,4,5,6,7,8,9,10,11', 'many'],
  ['sofa, a b c d e', 'long'],
  ['sofa, Sofa', 'twice'],
])('the line "%s" is named as a mistake', (line, mistake) => {
  expect(firstMistakeIn(`a, b\n\n${line}`)).toMatchObject({ mistake, line: 3 });
});

test('synonyms belong to their own page, although the languages store them', () => {
  const settings = (synonyms: string[][] | null) =>
    ({ languages: [{ code: 'en', name: 'English', texts: {}, synonyms }] }) as Settings;
  expect(changedParts(settings(null), settings([]))).toEqual(['synonyms']);
  expect(pageOf('/languages/0/synonyms/3')?.name).toBe('search');
  expect(pageOf('/languages/0/name')?.name).toBe('languages');
});
