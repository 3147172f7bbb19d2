import { parseAst } from 'vite';
import { expect, test } from 'vitest';

import { pathsIn } from '../server_manifest';
import { listAddress, listingPath, listParameters } from '../src/catalog/addresses';
import { showBicycleMarket } from './bicycle_market';

showBicycleMarket();

// tests/gateway/pages/page_parts_test.cpp has the same titles.
test.each([
  [' Vélo de ville, 28" (Köln)!', '/velo-de-ville-28-koln'],
  ['../a/?b#c', '/a-b-c'],
  ['が', '/%E3%81%8C'],
  ['🚲 !', ''],
  [`${'a'.repeat(59)} bb`, `/${'a'.repeat(59)}`],
])('the address of the listing "%s" ends with "%s"', (title, slug) => {
  expect(listingPath({ id: 'lst_1', title })).toBe(`/listings/lst_1${slug}`);
});

test.each([
  ['/?category=bikes.road&q=red', '/categories/bikes.road?q=red'],
  ['/categories/bikes', '/categories/bikes'],
  ['/?category=bikes.deleted', '/?category=bikes.deleted'],
])('the list %s has the address %s', (given, expected) => {
  expect(listAddress(listParameters(new URL(given, 'https://market.example'))!)).toBe(expected);
});

test('the server learns every path of the router, or the build fails', () => {
  const routes = "[{ path: '/owner', children: [{ index: true }, { path: 'fees' }] }, { path: '*' }]";
  expect(pathsIn(parseAst(routes))).toEqual(['/owner', '/owner/fees']);
  expect(() => pathsIn(parseAst('[{ path: prefix + "/x" }]'))).toThrow('string literal');
});
