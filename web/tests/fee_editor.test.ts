import { expect, test } from 'vitest';

import { hiddenBy, quote, shiftAmounts } from '../src/market/owner/fees/rules';
import type { FeeRule } from '../src/market/owner/settings';
import { isTypable, readTyped, writeTyped } from '../src/market/owner/typed_number';

function rule(members: Partial<FeeRule>): FeeRule {
  return { payer: 'seller', category: null, currency: null, percent_bp: 0, fixed: 0, floor: 0, cap: null, ...members };
}

test('for each payer, the first rule that matches applies', () => {
  const rules = [
    rule({ category: 'bikes', percent_bp: 200 }),
    rule({ payer: 'buyer', currency: 'EUR', fixed: 70 }),
    rule({ percent_bp: 500 }),
  ];
  expect(quote(rules, 'bikes.road', 'EUR', 10_000)).toEqual({
    seller: { rule: 0, fee: 200 },
    buyer: { rule: 1, fee: 70 },
  });
  expect(quote(rules, 'bikeshed', 'CHF', 10_000)).toEqual({
    seller: { rule: 2, fee: 500 },
    buyer: { rule: -1, fee: 0 },
  });
});

test.each([
  ['half a cent goes to the payer', { percent_bp: 500 }, 1010, 50],
  ['more than half a cent is charged', { percent_bp: 500 }, 1011, 51],
  ['the floor counts the fixed part', { percent_bp: 100, fixed: 30, floor: 50 }, 1000, 50],
  ['the cap counts the fixed part', { percent_bp: 1000, fixed: 30, cap: 120 }, 1000, 120],
  ['a seller pays at most the price', { fixed: 100 }, 60, 60],
  ['a large price stays exact', { percent_bp: 9999 }, 999_999_995_001, 999_899_995_001],
])('%s', (_, members, price, fee) => expect(quote([rule(members)], 'bikes', 'EUR', price).seller.fee).toBe(fee));

test('a free item has no fee', () => {
  expect(quote([rule({ payer: 'buyer', fixed: 70 })], 'bikes', 'EUR', 0).buyer.fee).toBe(0);
});

test('a rule is hidden only by an earlier one that matches all its listings', () => {
  const rules = [
    rule({ category: 'bikes' }),
    rule({ currency: 'EUR' }),
    rule({ category: 'bikes.road', currency: 'CHF' }),
    rule({ payer: 'buyer', category: 'bikes' }),
    rule({}),
    rule({ category: 'books', currency: 'EUR' }),
  ];
  const none = undefined;
  expect(rules.map((_, index) => hiddenBy(rules, index))).toEqual([none, none, 0, none, none, 1]);
});

test('amounts read the same in a currency with other decimal places', () => {
  expect(shiftAmounts(rule({ fixed: 200, floor: 300 }), -2)).toEqual({ fixed: 2, floor: 3, cap: null });
});

test('a field takes a number with a comma or a point, and nothing else', () => {
  expect(['', '2,', '.5', '12.34'].filter((text) => !isTypable(text, 2))).toEqual([]);
  expect(['1.234', '1,2,', '-1', '1e3'].filter((text) => isTypable(text, 2))).toEqual([]);
  expect(isTypable('-', 0, true)).toBe(true);
  expect(['1,15', '.5', '2.', ','].map((text) => readTyped(text, 2))).toEqual([115, 50, 200, null]);
  expect(['de', 'ar-EG'].map((language) => writeTyped(123_400, 2, language))).toEqual(['1234', '1234']);
  expect(writeTyped(250, 2, 'fr')).toBe('2,5');
});
