/** The listings that this browser has opened last. The server does not store them. */

const key = 'recently_seen';
const countMax = 12;

export const recentlySeen = (): string[] => localStorage.getItem(key)?.split(' ') ?? [];
export const forgetRecentlySeen = () => localStorage.removeItem(key);
export function noteSeen(id: string) {
  localStorage.setItem(key, [...new Set([id, ...recentlySeen()])].slice(0, countMax).join(' '));
}
