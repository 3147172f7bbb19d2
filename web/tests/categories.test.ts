import { expect, test } from 'vitest';

import { categoryChoices, categoryName, wayToSellIn } from '../src/catalog/category';
import { cardValues, parseNumber } from '../src/catalog/fields';
import { showBicycleMarket } from './bicycle_market';

showBicycleMarket();

test('a retired category is offered only to a listing that is in it', () => {
  const idsFor = (present?: string) => categoryChoices(present).map(({ id }) => id);
  expect(idsFor()).toEqual(['bikes', 'bikes.road', 'parts']);
  expect(idsFor('bikes.vintage.tandems')).toEqual(['bikes.vintage.tandems', 'bikes', 'bikes.road', 'parts']);
});

test('a deleted category has a readable name and the way to sell of its parent', () => {
  expect(categoryName('parts.brake-pads')).toBe('Brake pads');
  expect(wayToSellIn('parts.brake-pads')).toBe('contact');
  expect(wayToSellIn('boats')).toBe('buy');
});

test('a card shows the inherited values that are meant for it', () => {
  const fields = { serial: 'X1', lights: true, brand: 'trek', gears: 7, 'frame-height': 54.5 };
  expect(cardValues({ category: 'bikes.road', fields })).toEqual(['54.5\u00a0cm', 'GEARS 7', 'TREK', 'LIGHTS']);
});

test('a card leaves out a "no", and values whose field is gone or has another kind', () => {
  expect(cardValues({ category: 'bikes', fields: { lights: false, gears: 'many', bell: true } })).toEqual([]);
});

test.each([
  ['54', 54],
  [' 54,5 ', 54.5],
  ['-0.125', -0.125],
  ['12,000', 12_000],
  ['12 000', 12_000],
  ['', undefined],
  ['5o', undefined],
  ['54 56', undefined],
  ['54 or 56', undefined],
  ['1.2345', undefined],
])('"%s" is read as the number %s', (typed, number) => {
  expect(parseNumber(typed)).toBe(number);
});
