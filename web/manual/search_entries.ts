/** Turns the pages into the entries that the browser searches, one for each section. */
import { addressOf, indexPath } from './addresses.ts';
import type { SearchEntry } from './browser/search_index.ts';
import type { Page } from './markdown.ts';
import { findPart, type Part } from './navigation.ts';

export function searchEntries(parts: Part[], { path, title, sections }: Page): SearchEntry[] {
  if (path === indexPath) return [];
  return sections.map(({ level, anchor, heading, text }) => ({
    id: addressOf(path) + (level > 1 ? `#${anchor}` : ''),
    place: [findPart(parts, path)?.title, level > 1 && title].filter(Boolean).join(' › '),
    heading,
    text,
  }));
}
