import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';

import { build, type Rolldown } from 'vite';
import { expect, onTestFinished, test } from 'vitest';

import { lowerToOldestBrowsers } from '../browsers/plugins';

const timeout = 120_000;

/** Builds a script and a style sheet, and returns the text of all files. */
async function built(script: string, styles = ''): Promise<string> {
  const root = mkdtempSync(`${tmpdir()}/resalehub-browsers-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(`${root}/main.js`, `import './main.css';\n${script}`);
  writeFileSync(`${root}/main.css`, styles);
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [lowerToOldestBrowsers()],
    build: { write: false, rolldownOptions: { input: `${root}/main.js` } },
  })) as Rolldown.RolldownOutput;
  return output.map((file) => (file.type === 'chunk' ? file.code : file.source)).join('\n');
}

test('the build lowers what it can, and accepts what `@supports` guards', { timeout }, async () => {
  const text = await built(
    'window.Shop = class { static { console.log([1].at(-1)); } };',
    `a { color: light-dark(red, blue); & b { @media (width < 30rem) { top: 0; } } }
     @supports (field-sizing: content) { textarea { field-sizing: content; } }`,
  );
  expect(text).not.toMatch(/light-dark\(|width ?<|& ?b|static ?\{/);
  expect(text).toContain('field-sizing');
});

test.for([
  ['a { field-sizing: content }', 'field-sizing'],
  ['a { grid-template-columns: subgrid }', 'grid-template-columns: subgrid'],
  ['a { color: color-mix(in srgb, var(--a), red) }', 'color-mix()'],
  ['a { color: rgb(from var(--a) r g b / 50%) }', 'relative colour'],
  ['a { width: round(var(--a), 1px) }', 'round()'],
  ['a { height: 2lh }', 'unit lh'],
  ['a:popover-open { top: 0 }', ':popover-open'],
  ['@container (width > 1px) { a { top: 0 } }', '@container'],
  ['@starting-style { a { top: 0 } }', '@starting-style'],
] as const)('the build refuses the style %s', { timeout }, async ([styles, name]) => {
  await expect(built('', styles)).rejects.toThrow(`${name} is missing in`);
});

test.for([
  ['console.log(/(?<=a)b/)', 'lookbehind'],
  ['console.log(new RegExp("(?<!a)b"))', 'lookbehind'],
  ['console.log(/[a--b]/v)', 'flag v'],
  ['Object.groupBy([], String)', 'Object.groupBy'],
  ['Promise.withResolvers().resolve()', 'Promise.withResolvers'],
  ['console.log(URL.canParse("a"))', 'URL.canParse'],
  ['console.log(new Intl.Segmenter())', 'Intl.Segmenter'],
  ['window.list.toSorted()', '.toSorted()'],
  ['document.body.showPopover()', '.showPopover()'],
  ['requestIdleCallback(alert)', 'requestIdleCallback'],
  ['new OffscreenCanvas(1, 1)', 'OffscreenCanvas'],
  ['jsx("ul", { popover: "auto" })', 'attribute popover'],
] as const)('the build refuses the script %s', { timeout }, async ([script, name]) => {
  await expect(built(script)).rejects.toThrow(`${name} is missing in`);
});
