/** Light or dark: as the system, unless chosen here. */
import { useSyncExternalStore } from 'react';

export type Scheme = 'system' | 'light' | 'dark';
const order: Scheme[] = ['system', 'light', 'dark'];
const listeners = new Set<() => void>();

const currentScheme = () => (localStorage.getItem('scheme') as Scheme | null) ?? 'system';

export function applyScheme() {
  const { dataset } = document.documentElement;
  // The server reads this copy, so that its pages have the chosen colours before a script runs.
  if ((dataset.scheme ?? 'system') !== currentScheme())
    document.cookie = `scheme=${currentScheme()}; path=/; max-age=${365 * 86_400}; samesite=lax`;
  dataset.scheme = currentScheme();
}
export function chooseNextScheme() {
  localStorage.setItem('scheme', order[(order.indexOf(currentScheme()) + 1) % order.length]!);
  applyScheme();
  for (const listener of listeners) listener();
}
export const useScheme = () =>
  useSyncExternalStore((listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }, currentScheme);
