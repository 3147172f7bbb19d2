/** Maps paths in the repository to addresses in the site. All links are relative, so the site works in any folder. */
import { posix } from 'node:path';

export const indexPath = 'docs/README.md';

export function addressOf(path: string): string {
  if (path === 'README.md') return 'about.html';
  const address = path.includes('/') ? path.replace(/^docs\//, '') : path.toLowerCase();
  return address.replace(/README\.md$/, 'index.md').replace(/\.md$/, '.html');
}

/** Returns the link from the page at the path `page` to an address. */
export function linkTo(page: string, address: string): string {
  return posix.relative(posix.dirname(`/${addressOf(page)}`), `/${address}`);
}

/** Translates the target of a link in the Markdown of `page`. */
export function translateLink(page: string, target: string): string {
  if (/^(\w+:|[#/])/.test(target)) return target;
  return target.replace(/^[^#]+/, (path) => linkTo(page, addressOf(posix.join(page, '..', path))));
}
