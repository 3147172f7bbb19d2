/** Adds the licence of the HEIC decoder to the build: the LGPL asks for it beside each copy of the library. */
import { readFileSync } from 'node:fs';

import type { Plugin } from 'vite';

const read = (path: string) => readFileSync(new URL(`node_modules/libheif-js/${path}`, import.meta.url), 'utf8');

export const emitLicences: Plugin = {
  name: 'emit-licences',
  generateBundle() {
    const { version, homepage } = JSON.parse(read('package.json'));
    const notice =
      `The files /assets/libheif-* are libheif and libde265, unchanged from the npm package libheif-js ${version}.\n` +
      `Source: ${homepage}, https://github.com/strukturag/libheif, https://github.com/strukturag/libde265\n\n`;
    this.emitFile({ type: 'asset', fileName: 'licences/libheif.txt', source: notice + read('libheif-wasm/LICENSE') });
  },
};
