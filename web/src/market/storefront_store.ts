/** Holds the current storefront. The texts depend on it, so it imports none; pages use storefront.tsx. */
import type { Storefront } from './settings';

const listeners = new Set<() => void>();
let current: Storefront;

/** Must finish before anything calls `storefront()`. Only the pages of the development server need a request. */
export async function loadStorefront() {
  const inline = document.getElementById('market')?.textContent;
  if (inline) setStorefront(JSON.parse(inline));
  else await reloadStorefront();
}

/** Asks the server for the latest revision. Without a response, the page keeps the one that it has. */
export async function reloadStorefront() {
  const response = await fetch('/v1/market/storefront', { cache: 'no-cache' }).catch(() => undefined);
  if (response?.ok) setStorefront(await response.json());
}

export const storefront = () => current;

/** Shows another revision on the whole page. */
export function setStorefront(next: Storefront) {
  current = next;
  for (const listener of listeners) listener();
}

export function listen(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
