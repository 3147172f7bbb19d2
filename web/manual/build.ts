/**
 * build.ts SOURCES FOLDER static|embedded: writes the manual as a site, with Eleventy. deploy/manual.py calls it with a
 * copy of the Markdown files and pictures.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';

import Eleventy from '@11ty/eleventy';
import { build, type Rolldown } from 'vite';

import { lowerToOldestBrowsers } from '../browsers/plugins.ts';
import { addressOf, indexPath } from './addresses.ts';
import { renderLayout, type Site } from './layout.ts';
import { type Page, renderPage } from './markdown.ts';
import { readParts } from './navigation.ts';
import { searchEntries } from './search_entries.ts';

const here = posix.dirname(fileURLToPath(import.meta.url));
const licenceFiles = [
  'minisearch/LICENSE.txt',
  'swagger-ui-dist/NOTICE',
  'swagger-ui-dist/LICENSE',
  'swagger-ui-dist/swagger-ui-bundle.js.LICENSE.txt',
];

async function writeAssets(folder: string): Promise<Pick<Site, 'script' | 'styles'>> {
  const { output } = (await build({
    configFile: false,
    root: here,
    base: './',
    logLevel: 'error',
    plugins: [lowerToOldestBrowsers()],
    build: {
      outDir: folder,
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: { input: `${here}/browser/main.ts` },
    },
  })) as Rolldown.RolldownOutput;
  const styles = output.find(({ fileName }) => /main-.*\.css$/.test(fileName))!;
  return { script: output[0].fileName, styles: styles.fileName };
}

/** Reads the pages from the working folder, and returns them in a fixed order. */
async function writePages(site: Site, folder: string): Promise<Page[]> {
  const pages = new Map<string, Page>();
  const permalink = ({ page }: { page: { inputPath: string } }) => addressOf(posix.normalize(page.inputPath));
  const eleventy = new Eleventy('.', folder, {
    config(configuration) {
      configuration.setUseGitIgnore(false);
      configuration.setTemplateFormats(['md']);
      configuration.addGlobalData('permalink', () => permalink);
      configuration.addPassthroughCopy({
        'docs/images/*.{png,svg,webp}': 'images',
        'docs/reference/*.json': 'reference',
      });
      configuration.addExtension('md', {
        compile: (text, path) => () => {
          const page = renderPage(posix.normalize(path), text);
          pages.set(page.path, page);
          return renderLayout(site, page);
        },
      });
    },
  });
  eleventy.disableLogger();
  await eleventy.write();
  return [...pages.keys()].sort().map((path) => pages.get(path)!);
}

const [sources, folder, kind] = process.argv.slice(2) as [string, string, string];
const assets = await writeAssets(folder);
process.chdir(sources);
const site = { ...assets, parts: readParts(readFileSync(indexPath, 'utf8')), isStatic: kind === 'static' };
const pages = await writePages(site, folder);
writeFileSync(`${folder}/search.json`, JSON.stringify(pages.flatMap((page) => searchEntries(site.parts, page))));
const licences = licenceFiles.map((name) => `== ${name}\n\n${readFileSync(`${here}/../node_modules/${name}`, 'utf8')}`);
writeFileSync(`${folder}/licences.txt`, licences.join('\n\n'));
