import { describe, expect, test } from 'vitest';

import { codeInFileName, languageChoices, nativeName } from '../src/market/owner/languages/codes';
import { findTexts } from '../src/market/owner/languages/search';
import { ownTextsOf, readTextFile, UnreadableFile, writeTextFile } from '../src/market/owner/languages/text_file';

const originals = { 'nav.sellAll': 'Sell all', 'nav.sell': 'Sell', 'mail.hello': 'Hello {name}' };
const italian = { 'nav.sell': 'Vendi più', 'mail.hello': 'Ciao {name},\nda {market}' };
const windowsText = writeTextFile(italian).replaceAll('\n', '\r\n');

function refusalOf(bytes: Uint8Array) {
  try {
    readTextFile(bytes, originals);
  } catch (error) {
    if (error instanceof UnreadableFile) return { reason: error.reason, line: error.line };
  }
}

describe('a file of texts', () => {
  test.each([
    ['UTF-8', Buffer.from(windowsText)],
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${windowsText}`)],
    ['UTF-16 LE', Buffer.from(`\uFEFF${windowsText}`, 'utf16le')],
    ['UTF-16 BE', Buffer.from(`\uFEFF${windowsText}`, 'utf16le').swap16()],
    ['UTF-16 LE without a mark', Buffer.from(windowsText, 'utf16le')],
    ['UTF-16 BE without a mark', Buffer.from(windowsText, 'utf16le').swap16()],
  ])('is read in %s', (_, bytes) => {
    expect(readTextFile(bytes, originals)).toEqual({ messages: italian, mistakes: [] });
  });

  test('is refused with the reason', () => {
    expect(refusalOf(Buffer.from(windowsText, 'latin1'))).toEqual({ reason: 'encoding' });
    expect(refusalOf(Buffer.from(windowsText.replace('",', '"')))).toEqual({ reason: 'syntax', line: 3 });
    expect(refusalOf(Buffer.from(''))).toEqual({ reason: 'syntax' });
    for (const json of ['null', '[1]', '"nav.sell"', '{"name": "Market"}'])
      expect(refusalOf(Buffer.from(json))).toEqual({ reason: 'content' });
  });

  test.each([
    ['mail.hello', 'Ciao {nome}', 'placeholder'],
    ['mail.hello', 'Ciao {name', 'syntax'],
    ['mail.hello', 'x'.repeat(2001), 'length'],
    ['mail.hello', 7, 'notText'],
    ['constructor', 'Ciao', 'unknown'],
  ])('loses only the entry with a mistake: %#', (key, message, mistake) => {
    const bytes = Buffer.from(JSON.stringify({ 'nav.sell': 'Vendi', 'nav.sellAll': '', [key]: message }));
    expect(readTextFile(bytes, originals)).toEqual({ messages: { 'nav.sell': 'Vendi' }, mistakes: [{ key, mistake }] });
  });

  test('adds only the texts that differ from the built-in ones', () => {
    expect(ownTextsOf({ ...originals, 'nav.sell': 'Vendi' }, originals)).toEqual({ 'nav.sell': 'Vendi' });
  });
});

describe('languages', () => {
  test.each([
    ['it.json', 'it'],
    ['it (2).json.txt', 'it'],
    ['texts-pt_BR.json', 'pt-BR'],
    ['zh-Hant.JSON', 'zh-Hant'],
    ['my-nl.json', 'nl'],
    ['translation.json', undefined],
    ['qq.json', undefined],
  ])('the file %s suggests %s', (name, code) => expect(codeInFileName(name)).toBe(code));

  test('each is offered once, and has its own name', () => {
    const choices = languageChoices('en', ['pt-BR', 'it']);
    expect(choices.filter(({ name }) => /Hebrew|Italian|Brazil/.test(name)).map(({ id }) => id)).toEqual([
      'pt-BR',
      'he',
      'it',
    ]);
    expect(nativeName('it')).toBe('Italiano');
  });
});

test('a search finds keys, originals and own texts, exact ones first', () => {
  const catalogue = { originals, builtIn: originals, own: italian };
  expect(findTexts(catalogue, 'sell', 'all')).toEqual(['nav.sell', 'nav.sellAll']);
  expect(findTexts(catalogue, ' PIU nav ', 'all')).toEqual(['nav.sell']);
  expect(findTexts(catalogue, '', 'mail')).toEqual(['mail.hello']);
  expect(findTexts(catalogue, '', 'changed')).toEqual(['nav.sell', 'mail.hello']);
  expect(findTexts(catalogue, '', 'untranslated')).toEqual(['nav.sellAll']);
});
