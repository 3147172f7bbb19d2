import { existsSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { ownerRoute, setupRoute } from '../src/market/owner/routes';
import { staffRoute } from '../src/staff/routes';
import { findGuide } from '../src/ui/guides';

vi.mock('../src/ui/lazy_page', () => ({ page: () => ({}), toolPage: () => ({}) }));

const hasGuide = (path: string) => existsSync(new URL(`../../docs/${findGuide(path)}.md`, import.meta.url));

test('each page of the owner and the staff has a guide that exists', () => {
  const owner = ownerRoute.children!.map(({ path = '' }) => `/owner/${path}`);
  const staff = staffRoute.children!.filter(({ element }) => element !== null).map(({ path }) => path!);
  const paths = [setupRoute.path!, ...owner, ...staff];
  expect(paths.length).toBeGreaterThan(45);
  expect(paths.filter((path) => !hasGuide(path))).toEqual([]);
});

test('a new page inherits no guide', () => {
  expect(['/owner/new', '/staff/new'].filter(hasGuide)).toEqual([]);
});
