import { useEffect } from 'react';

import { paletteProperties, pictureUrl, storefront, useStorefront } from './storefront';

let firstRevision: number | undefined;

/** The server writes the colours and the icon into the page. This follows the revisions that the page gets later. */
export function useLook() {
  const { revision, palette, icon } = useStorefront();
  firstRevision ??= storefront().revision;
  useEffect(() => {
    for (const [name, value] of Object.entries(paletteProperties(palette)))
      document.documentElement.style.setProperty(name, value);
    const link = document.querySelector<HTMLLinkElement>('link[rel="icon"]');
    if (!link || revision === firstRevision) return;
    link.removeAttribute('type');
    link.href = icon ? pictureUrl(icon) : `/icon.svg?revision=${revision}`;
  }, [revision, palette, icon]);
}
