import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { expect, test } from 'vitest';

import shop from '../../config/texts/en/shop.json';
import { isFirstText } from '../compile_texts';

/** Adds the text of a module, and of all that it imports without loading the further texts. */
function collect(path: string, sources: Map<string, string>) {
  const file = [`${path}.ts`, `${path}.tsx`].find(existsSync);
  if (!file || sources.has(file)) return sources;
  const source = readFileSync(file, 'utf8');
  sources.set(file, source);
  for (const [, name] of source.matchAll(/(?:^import (?!type )[^;]*?from |\blazy\(\(\) => import\()'(\.[^']*)'/gm))
    collect(join(dirname(file), name!), sources);
  return sources;
}

test('the first page reads no text that is loaded later', () => {
  const sources = collect(join(__dirname, '../src/main'), new Map());
  expect(sources.size).toBeGreaterThan(40);
  const further = Object.keys(shop).filter((key) => !isFirstText(key));
  const missing = [...sources].flatMap(([file, source]) =>
    [...source.matchAll(/\b(?:t|(?:use|current)Texts\(\))\.([\w.]*\w)/g)]
      .filter(([whole]) => !whole.startsWith('t.') || /const t = \w+Texts\(\);|t: Texts/.test(source)) // else a group
      .filter(([, read]) => further.some((key) => `${key}.`.startsWith(`${read}.`)))
      .map(([, read]) => `${file}: ${read}`),
  );
  expect(missing).toEqual([]);
});
