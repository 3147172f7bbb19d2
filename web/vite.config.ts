import optimizeLocales from '@react-aria/optimize-locales-plugin';
import { defineConfig } from 'vite';

import { copyWithoutHas, lowerToOldestBrowsers } from './browsers/plugins.ts';
import { compileTexts } from './compile_texts.ts';
import { emitLicences } from './emit_licences.ts';
import { serverManifest } from './server_manifest.ts';

const node = process.env.RESALEHUB_URL ?? 'http://127.0.0.1:8080';
const proxy = { '/v1': { target: node, ws: true, changeOrigin: false }, '/manual/': node };

/** The policy that the program sends with the page, so that `npm run preview` shows what it forbids. */
const contentSecurityPolicy =
  "default-src 'self'; img-src 'self' data: blob:; style-src 'self'; script-src 'self'; connect-src 'self' ws: wss:; " +
  "frame-ancestors 'none'; base-uri 'self'";

export default defineConfig({
  plugins: [
    { ...optimizeLocales.vite({ locales: ['en-US', 'de-DE', 'fr-FR', 'es-ES'] }), enforce: 'pre' },
    compileTexts,
    emitLicences,
    serverManifest,
    copyWithoutHas,
    lowerToOldestBrowsers(),
  ],
  server: { proxy, fs: { allow: ['.', '../config/texts'] } },
  preview: { proxy, headers: { 'Content-Security-Policy': contentSecurityPolicy } },
  build: {
    assetsInlineLimit: 0, // drawings and fonts are files, so that the browser loads them when it needs them
    cssCodeSplit: false, // Vite never asks again for the styles of a page that it failed to load once
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: ['index.html', 'console.html'],
      // "use client" in libraries means nothing here.
      onwarn: (warning, warn) => warning.code === 'MODULE_LEVEL_DIRECTIVE' || warn(warning),
    },
  },
});
