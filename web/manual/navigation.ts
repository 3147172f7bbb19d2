/** Derives the navigation from the manual's index: `## Part`, `### Group` and lists of links. */
import { posix } from 'node:path';

import { slug } from 'github-slugger';

import { addressOf, indexPath, linkTo } from './addresses.ts';
import { escapeHtml } from './markdown.ts';

/** An entry without a path is the title of a group. */
interface Entry {
  title: string;
  path?: string;
}

export interface Part {
  title: string;
  entries: Entry[];
}

export function readParts(index: string): Part[] {
  const parts: Part[] = [];
  for (const [, part, group, title, target] of index.matchAll(/^(?:## (.*)|### (.*)|- \[(.*?)\]\(([^#)]+))/gm)) {
    if (part) parts.push({ title: part, entries: [] });
    else parts.at(-1)?.entries.push({ title: group ?? title!, path: target && posix.join(indexPath, '..', target) });
  }
  return parts;
}

/** A page that the index does not list belongs to the part that lists the README.md of its folder. */
export function findPart(parts: Part[], page: string): Part | undefined {
  const partOf = (path: string) => parts.find(({ entries }) => entries.some((entry) => entry.path === path));
  return partOf(page) ?? partOf(posix.join(page, '../README.md'));
}

function renderEntry({ title, path }: Entry, page: string): string {
  if (!path) return `<span>${escapeHtml(title)}</span>`;
  return `<a href="${linkTo(page, addressOf(path))}"${path === page ? ' aria-current="page"' : ''}>${escapeHtml(title)}</a>`;
}

/** Lists all parts, and the entries of the page's own part. */
export function renderNavigation(parts: Part[], page: string): string {
  const own = findPart(parts, page);
  const index = linkTo(page, addressOf(indexPath));
  return parts
    .flatMap((part) => [
      `<a class="part" href="${index}#${slug(part.title)}">${escapeHtml(part.title)}</a>`,
      ...(part === own ? part.entries.map((entry) => renderEntry(entry, page)) : []),
    ])
    .join('\n');
}
