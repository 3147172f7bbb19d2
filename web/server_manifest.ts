/**
 * A Vite plugin. It writes what the server needs for its pages into `server_manifest.json`, so that routes, texts,
 * icons and drawings are declared only here in the shop. gateway/pages/shop_build.cpp reads the file.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

import type { Plugin, Rolldown } from 'vite';

import { builtInLanguages } from './src/texts/built_in.ts';
import { iconPaths } from './src/ui/icon_paths.ts';

const filesWithRoutes = /\/src\/(app\.tsx|.*\/routes\.ts)$/;

interface SyntaxNode {
  type?: string;
  properties?: { key?: { name?: string }; value?: { value?: unknown } }[];
}

/** Returns the `path` of each object in a syntax tree. A relative one continues that of the object around it. */
export function pathsIn(node: unknown, parent = ''): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { type, properties } = node as SyntaxNode;
  const property = type === 'ObjectExpression' && properties?.find(({ key }) => key?.name === 'path');
  if (!property) return Object.values(node).flatMap((child) => pathsIn(child, parent));
  const own = property.value?.value;
  if (typeof own !== 'string') throw new Error('The path of a route must be a string literal.');
  const path = own.startsWith('/') ? own : `${parent}/${own}`;
  return [...(own === '*' ? [] : [path]), ...pathsIn(properties, path)];
}

function textsOf(language: string) {
  const read = (name: string) =>
    JSON.parse(readFileSync(new URL(`../config/texts/${language}/${name}.json`, import.meta.url), 'utf8'));
  return { ...read('shop'), ...read('look') };
}

function drawingsIn(bundle: Rolldown.OutputBundle) {
  return Object.values(bundle).flatMap((file) =>
    (file.type === 'asset' ? file.originalFileNames : [])
      .filter((source) => source.includes('src/drawings/'))
      .map((source) => [basename(source, '.svg'), `/${file.fileName}`]),
  );
}

export const serverManifest: Plugin = {
  name: 'server-manifest',
  generateBundle(_, bundle) {
    const manifest = {
      routes: [...this.getModuleIds()]
        .filter((id) => filesWithRoutes.test(id))
        .flatMap((id) => pathsIn(this.parse(this.getModuleInfo(id)!.code!))),
      texts: Object.fromEntries(builtInLanguages.map(({ code }) => [code, textsOf(code)])),
      icons: iconPaths,
      drawings: Object.fromEntries(drawingsIn(bundle)),
    };
    this.emitFile({ type: 'asset', fileName: 'server_manifest.json', source: JSON.stringify(manifest) });
  },
};
