/** The manual's search and its former addresses, on the real pages. */
import { readdirSync, readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { indexPath } from '../manual/addresses';
import { createSearch } from '../manual/browser/search_index';
import { renderPage } from '../manual/markdown';
import { readParts } from '../manual/navigation';
import { searchEntries } from '../manual/search_entries';

const root = new URL('../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), 'utf8');
const documents = readdirSync(new URL('docs', root), { recursive: true, encoding: 'utf8' }).map(
  (name) => `docs/${name}`,
);
const paths = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...documents.filter((path) => path.endsWith('.md'))];

// Diagrams are slow to draw, and the search ignores them.
const readWithoutDiagrams = (path: string) => read(path).replace(/```mermaid.*?```/gs, '');
const parts = readParts(read(indexPath));
const search = createSearch(paths.flatMap((path) => searchEntries(parts, renderPage(path, readWithoutDiagrams(path)))));

test.each([
  ['where is my money', 'market/payouts'],
  ["Where's my money?", 'market/payouts'],
  ['why is a payout late', 'market/payouts'],
  ['delete user', 'market/privacy'],
  ['how do I delete an account', 'market/privacy'],
  ['GDPR', 'market/privacy'],
  ['commission', 'market/fees'],
  ['invite only', 'market/membership'],
  ['auction', 'market/auctions'],
  ['ban a user', 'market/moderation'],
  ['restore a backup', 'operate/backup'],
  ['RAM', 'operate/sizing'],
])('"%s" finds the guide %s first', (query, guide) => {
  expect(search(query)[0]?.id.split('.html')[0]).toBe(guide);
});

test('a guide ranks above other pages with the same words', () => {
  const ids = ['reference/a.html', 'api/a.html', 'market/a.html#b', 'market/a.html'];
  const searchCopies = createSearch(
    ids.map((id) => ({ id, place: '', heading: 'Refunds', text: 'A refund is final.' })),
  );
  expect(searchCopies('refund').map(({ id }) => id)).toEqual(ids.toReversed());
});

test('a word that only the reference has is found there', () => {
  expect(search('resalehub_payouts_stuck').map(({ id }) => id.split('#')[0])).toContain('reference/metrics.html');
});
