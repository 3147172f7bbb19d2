/** Vite plugins that lower a build to the oldest browsers, and fail it if something remains that they do not know. */
import hasPseudo from 'css-has-pseudo';
import { browserslistToTargets } from 'lightningcss';
import postcss from 'postcss';
import type { Plugin, Rolldown } from 'vite';

import { acceptedEverywhere, acceptedIn } from './accepted_gaps.ts';
import { findScriptGaps } from './script_gaps.ts';
import { findStyleGaps } from './style_gaps.ts';
import { type Gaps, oldestBrowsers } from './support.ts';

const scriptTargets = oldestBrowsers.map((browser) => browser.replace('ios_saf', 'ios').replace(' ', ''));

const copyOf = (fileName: string): string => fileName.replace(/\.css$/, '-without-has.css');

/** Returns the name of a module's package, or the path of our own file. */
const sourceOf = (id: string): string =>
  id.match(/.*node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? id.replace(/.*\/web\//, '');

function describe(source: string, gaps: Gaps): string[] {
  const accepted = [...acceptedEverywhere, ...(acceptedIn[source] ?? [])];
  return [...gaps]
    .filter(([name]) => !accepted.some((one) => name === one || name.startsWith(`${one}: `)))
    .map(([name, browsers]) => `${source}: ${name} is missing in ${browsers.join(', ')}`);
}

/** A chunk's modules are checked without their unused parts. Workers and unchanged libraries are assets. */
function faultsOf(file: Rolldown.OutputAsset | Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): string[] {
  if (file.type === 'chunk')
    return Object.entries(file.modules).flatMap(([id, { code }]) => describe(sourceOf(id), findScriptGaps(code ?? '')));
  const withoutHash = file.fileName.replace(/-[\w-]{8}((?:-without-has)?\.\w+)$/, '$1');
  const text = () => Buffer.from(file.source).toString();
  if (withoutHash.endsWith('.js')) return describe(withoutHash, findScriptGaps(text()));
  if (!withoutHash.endsWith('.css') || copyOf(file.fileName) in bundle) return [];
  return describe(withoutHash, findStyleGaps(text()));
}

/** Adds a copy of the style sheet for browsers without `:has()`. src/polyfills/has_selector.ts loads it. */
export const copyWithoutHas: Plugin = {
  name: 'copy-without-has',
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== 'asset' || !file.names.includes('style.css')) continue;
        const { css } = await postcss(hasPseudo({ preserve: false })).process(`${file.source}`, { from: undefined });
        this.emitFile({ type: 'asset', fileName: copyOf(file.fileName), source: css });
      }
    },
  },
};

export const lowerToOldestBrowsers = (): Plugin => ({
  name: 'oldest-browsers',
  config: () => ({
    css: { transformer: 'lightningcss', lightningcss: { targets: browserslistToTargets(oldestBrowsers) } },
    build: { target: scriptTargets, cssMinify: 'lightningcss' },
  }),
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const faults = Object.values(bundle).flatMap((file) => faultsOf(file, bundle));
      if (faults.length > 0)
        this.error(
          `Give these a fallback (docs/internals/web.md, "Older browsers"):\n${[...new Set(faults)].join('\n')}`,
        );
    },
  },
});
