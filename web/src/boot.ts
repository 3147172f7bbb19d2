/**
 * The only script that index.html names. A browser runs it when the styles have arrived, so on a slow network they and
 * the first photos do not share the line with the shop's code. Keep its static imports small.
 */
import './styles/tokens.css';
import './styles/base.css';

import { reportUncaught } from './api/uncaught';
import { reloadAfterFailedImport } from './failed_import';
import { firstTextFiles, loadTextFile } from './texts/text_files';

addEventListener('error', ({ error }) => reportUncaught(error));
addEventListener('unhandledrejection', ({ reason }) => reportUncaught(reason));

// The server's buttons need the shop's code. take_over.ts presses those that are marked here.
addEventListener('click', ({ target, timeStamp }) => {
  if (target instanceof Element)
    target.closest('[data-served] [aria-disabled]')?.setAttribute('data-tapped', `${timeStamp}`);
});

// The server writes a listing for buyers. api/session.ts stores the account that is signed in.
const account = localStorage.getItem('session.started_at')?.split(' ')[0];
if (account) document.querySelector(`.seller-name > [href*="/${account}"]`)?.closest('.listing')?.classList.add('own');

async function start() {
  if (!CSS.supports('selector(:has(*))')) await (await import('./polyfills/has_selector')).imitateHas();
  if (!('toSpliced' in [] && 'timeout' in AbortSignal && 'requestSubmit' in HTMLFormElement.prototype))
    await import('./polyfills/built_ins');
  await Promise.all([
    import('./main'),
    // The shop asks for these files again, and gets them without a further round trip.
    ...firstTextFiles.map((name) => loadTextFile(name, document.documentElement.lang)),
  ]);
}

function onFailedStart(error: unknown) {
  reportUncaught(error);
  void reloadAfterFailedImport(error);
}

// Safari has all this from version 15.4, Chrome from 108 and Firefox from 115. An older one keeps the server's page.
const isRecent =
  CSS.supports('height', '1dvh') &&
  ('toSpliced' in [] || CSS.supports('selector(:has(*))')) &&
  'findLast' in [] &&
  'at' in [] &&
  'hasOwn' in Object &&
  'structuredClone' in window;
if (isRecent) start().catch(onFailedStart);
else document.getElementById('old-browser')?.removeAttribute('hidden');
