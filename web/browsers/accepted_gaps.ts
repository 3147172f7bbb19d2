/** What may stay in the build although one of the oldest browsers lacks it. Each entry needs a reason. */

/** Accepted in every file. A style property stands for all its values. */
export const acceptedEverywhere: string[] = [
  // src/polyfills/built_ins.ts adds these.
  ...['.toSpliced()', '.with()', '.requestSubmit()', 'AbortSignal.timeout'],
  // A phone has no pointer and no keyboard of its own, and the browser ignores the hint.
  ...['cursor', 'resize', 'attribute autofocus', 'attribute autocapitalize'],
  // Without these, a page only looks plainer or loads in another order.
  ...['scrollbar-gutter', 'scrollbar-width', 'text-wrap', 'overscroll-behavior', 'user-select: all'],
  ...['content-visibility', '@media (scripting)', '@media (forced-colors)', 'attribute fetchpriority'],
  // Safari 15.4 lacks it only in flex boxes. Write `flex-start` there.
  'align-content: start',
  // Lightning CSS adds the form with a prefix.
  'print-color-adjust: exact',
];

/** Accepted in one package, source file or file of the build. */
export const acceptedIn: Record<string, string[]> = {
  // The code first asks whether the browser has them.
  'src/api/push.ts': ['Notification.permission', 'Notification.requestPermission'],
  'src/ui/shell.tsx': ['Notification.permission'],
  'src/app.tsx': ['navigator.connection'],
  'src/catalog/listing_share.tsx': ['navigator.share'],
  'src/market/countries.ts': ['.getTimeZones()'],
  'src/ui/photos/png_colours.ts': ['CompressionStream'],
  '@formatjs/icu-messageformat-parser': ['.getHourCycles()'],
  altcha: ['navigator.deviceMemory'],
  'react-aria': ['.getTextInfo()', '.checkVisibility()'],
  'react-router': ['.startViewTransition()', 'FormData with a submitter'],
  // React uses the submitter only for a function as a form's `action`, which the shop does not have.
  'react-dom': ['navigator.connection', 'FormData with a submitter'],

  // These are other methods with the name of a new built-in.
  'assets/libheif.js': ['.grow()'],
  'src/trade/cart.tsx': ['.take()'],
  'src/trade/checkout.tsx': ['.take()'],

  // The owner's preview has its full size in Firefox 115, and its links can be reached in Safari 15.4.
  'assets/style-without-has.css': ['zoom'],
  'src/market/owner/preview.tsx': ['attribute inert'],

  // The manual's API viewer is no part of the shop. The manual says that it needs Safari 16.4.
  'assets/swagger-ui-bundle.js': [
    'Set.union',
    'navigator.scheduling',
    'Error.captureStackTrace',
    'lookbehind',
    '.removeRange()',
  ],
  'assets/swagger-ui.css': [
    ...['container', '@container', '@property', ':has', 'zoom', 'forced-color-adjust', 'text-decoration: dotted'],
  ],
};
