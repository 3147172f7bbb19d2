import { expect, test } from 'vitest';

import { compileFile } from '../compile_texts';
import { directionOf, matchLanguage } from '../src/texts/locale';
import { checkMessage } from '../src/texts/message';
import { buildTexts } from '../src/texts/tree';

const english = {
  'cart.title': 'Cart of {market}',
  'cart.items': '{count, plural, one {# item} other {# items}}',
  'cart.from': 'From {name}',
};
interface Cart {
  title: string;
  items: (values: { count: number }) => string;
  from: (values: { name: string }) => string;
}

async function cartTexts(own: Record<string, string>, market = 'Rower') {
  const files = Promise.resolve([{ locale: 'en', messages: compileFile(english) }]);
  return (await buildTexts(files, { market, language: 'pl', own })).cart as unknown as Cart;
}

test('a text of the owner follows the plural rules of its language', async () => {
  const cart = await cartTexts({ 'cart.items': '{count, plural, one {# rower} few {# rowery} other {# rowerów}}' });
  expect([1, 3, 5, 22].map((count) => cart.items({ count }))).toEqual([
    '1 rower',
    '3 rowery',
    '5 rowerów',
    '22 rowery',
  ]);
});

test('the English fallback follows the English rules', async () => {
  const files = Promise.resolve([{ locale: 'en', messages: compileFile(english) }]);
  const { cart } = await buildTexts(files, { market: 'Вело', language: 'ru', own: {} });
  expect((cart as unknown as Cart).items({ count: 21 })).toBe('21 items');
});

test('a replacement may leave a placeholder out', async () => {
  expect((await cartTexts({ 'cart.from': 'Od sprzedawcy' })).from({ name: 'Ola' })).toBe('Od sprzedawcy');
});

test.each(['Od {name', 'Od {imie}', 'Od {name, date}', 'Od {name, select, a {b}}'])(
  'the broken text "%s" gives way to the built-in one',
  async (message) => {
    expect((await cartTexts({ 'cart.from': message })).from({ name: 'Ola' })).toBe('From Ola');
  },
);

test('markup and braces in texts, names and values stay text', async () => {
  const cart = await cartTexts({ 'cart.from': "<b>{name}</b> l'<i>" }, '{count} <u>');
  expect(cart.title).toBe('Cart of {count} <u>');
  expect(cart.from({ name: '{market}' })).toBe("<b>{market}</b> l'<i>");
});

test('the owner learns why a text is ignored', () => {
  const original = english['cart.items'];
  expect(checkMessage('{count} in {market}', original)).toBeUndefined();
  expect(checkMessage('{count, plural, one {#}', original)).toBe('syntax');
  expect(checkMessage('{count, plural, other {# {name}}}', original)).toBe('placeholder');
});

test.each([
  [['pt-BR'], 'pt-BR'],
  [['pt-AO'], 'pt'],
  [['nl', 'fr'], 'fr-CA'],
  [['nl'], undefined],
])('the wishes %j select %s', (wishes, expected) => {
  expect(matchLanguage(wishes, ['pt-BR', 'pt', 'fr-CA'])).toBe(expected);
});

test('the script of a language decides its direction', () => {
  expect(['ar', 'he', 'fa', 'pa-Arab'].map(directionOf)).toEqual(['rtl', 'rtl', 'rtl', 'rtl']);
  expect(['en', 'ja', 'pa', 'qaa'].map(directionOf)).toEqual(['ltr', 'ltr', 'ltr', 'ltr']);
});
