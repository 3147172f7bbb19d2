import { readdirSync, readFileSync } from 'node:fs';

import { describe, expect, test } from 'vitest';

import { loadAllMessages } from '../src/texts/all_messages';
import { builtInLanguages } from '../src/texts/built_in';
import { placeholdersOf } from '../src/texts/message';
import { loadTextFile } from '../src/texts/text_files';

const folder = new URL('../../config/texts/', import.meta.url);
const codes = builtInLanguages.map(({ code }) => code);
const names = ['shop', 'look', 'tools', 'owner', 'catalog', 'messages'];

const read = (code: string, name: string): Record<string, string> =>
  JSON.parse(readFileSync(new URL(`${code}/${name}.json`, folder), 'utf8'));

/** Throws if a message does not parse. */
const placeholdersByKey = (messages: Record<string, string>) =>
  Object.fromEntries(
    Object.entries(messages).map(([key, message]) => [
      key,
      placeholdersOf(message).filter((name) => name !== 'market'),
    ]),
  );

test('languages.json names each folder', () => {
  expect(readdirSync(folder).sort()).toEqual([...codes, 'languages.json'].sort());
});

test('a key is in one file only', () => {
  const keys = names.flatMap((name) => Object.keys(read('en', name)));
  expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
});

describe.each(codes)('%s', (code) => {
  test.each(names)('%s.json has the keys and placeholders of English', (name) => {
    expect(placeholdersByKey(read(code, name))).toEqual(placeholdersByKey(read('en', name)));
  });

  test('no text has the name of the program in place of {market}', () => {
    const messages = names.flatMap((name) => Object.values(read(code, name)));
    expect(messages.filter((message) => message.includes('Resale Hub'))).toEqual([]);
  });
});

test.each([
  ['de', 'de', 'Verkaufen'],
  ['fr-CA', 'fr-CA', 'Vendre'],
  ['pl', 'en', 'Sell'],
])('%s gets the rules of %s and the text "%s"', async (language, locale, sell) => {
  expect(await loadTextFile('first', language)).toMatchObject({ locale, messages: { nav: { sell } } });
  expect((await loadAllMessages(language))['nav.sell']).toBe(sell);
});
