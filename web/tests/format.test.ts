import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { allCurrencies } from '../src/market/currencies';
import { digitsOf, formatCountdown, formatMoney, formatWait, moneyForField, parseMoney } from '../src/texts/format';

test.each([
  ['12.50', 1250],
  ['12,5', 1250],
  ['1.250,00 €', 125000],
  ['1,250', 125000],
  ['0', 0],
  ['.5', 50],
  ['19.99', 1999],
  ['€ 1 250,5', 125050],
  ['1,234,567.89', 123456789],
  ['12 eur', 1200],
  ['120,-', 12000],
  ['1.200,– €', 120000],
])('"%s" is read as %d cents', (typed, amount) => {
  expect(parseMoney(typed, 'EUR')).toEqual({ amount, currency: 'EUR' });
});

const severalNumbers = ['15 or 2 for 25', '1 2', '10-15', '1,2,3', '12.50.1', '1,23,456', '€5€'];
const mistyped = ['1o', 'o.50', '1e3', '5k', '$5', '1.250', '1.000', '0,999', '.', ',-', '9'.repeat(20)];
test.each(['', 'free', '-5', ...severalNumbers, ...mistyped])('"%s" is no amount', (typed) => {
  expect(parseMoney(typed, 'EUR')).toBeUndefined();
});

test('a currency without cents has no decimals', () => {
  expect(parseMoney('1500', 'JPY')).toEqual({ amount: 1500, currency: 'JPY' });
  expect(parseMoney('15.5', 'JPY')).toBeUndefined();
  expect(formatMoney({ amount: 1500, currency: 'JPY' })).toBe('¥1,500');
});

test('currencies and their decimals are those of the server', () => {
  const source = readFileSync(new URL('../../base/money.cpp', import.meta.url), 'utf8');
  const table = source.match(/currency_row currencies\[\] = ([^;]+);/)![1]!;
  const ofServer = [...table.matchAll(/"([A-Z]{3})", (\d)/g)].map(([, code, digits]) => [code, Number(digits)]);
  expect(allCurrencies.map((code) => [code, digitsOf(code)])).toEqual(ofServer);
});

test.each(['HUF', 'IDR'])('%s has two decimals, although Intl has none', (currency) => {
  expect(parseMoney('1500', currency)).toEqual({ amount: 150000, currency });
  expect(formatMoney({ amount: 150050, currency })).toBe(`${currency}\u00a01,500.50`);
  expect(formatMoney({ amount: 150000, currency }, 'short')).toBe(`${currency}\u00a01,500`);
});

test('an amount with three decimals is read back from its field', () => {
  const price = { amount: 1250, currency: 'KWD' };
  expect(moneyForField(price)).toBe('1.250');
  expect(parseMoney('1.250', 'KWD')).toEqual(price);
});

test('a price sticker leaves out empty cents', () => {
  expect(formatMoney({ amount: 4500, currency: 'EUR' }, 'short')).toBe('€45');
  expect(formatMoney({ amount: 4550, currency: 'EUR' }, 'short')).toBe('€45.50');
});

test('the countdown never goes below zero', () => {
  expect(formatCountdown(65_000)).toBe('1:05');
  expect(formatCountdown(-1)).toBe('0:00');
});

test.each([
  [1, 'in 1 second'],
  [682_000, 'in 12 minutes'],
  [3_660_000, 'in 61 minutes'],
  [86_000_000, 'in 24 hours'],
])('a wait of %d ms is rounded up to "%s"', (ms, text) => {
  expect(formatWait(ms)).toBe(text);
});
