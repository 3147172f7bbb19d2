/** The addresses of listings and lists. gateway/pages/addresses.cpp makes the same ones. */
import { pathTo, storefront } from '../market/storefront';

const slugLengthMax = 60;

/** The words of the title are for readers. Only the id finds the listing. */
export function listingPath({ id, title }: { id: string; title: string }) {
  const words = title
    .toLowerCase()
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .normalize()
    .match(/[\p{L}\p{N}\p{M}]+/gu);
  const slug = [...(words?.join('-') ?? '')].slice(0, slugLengthMax).join('').replace(/-$/, '');
  return `/listings/${id}${slug && `/${encodeURIComponent(slug)}`}`;
}

export const categoryPath = (id: string) => `/categories/${id}`;

/** The address of the list of all listings. It is the front page, unless the owner has given that sections. */
export const allListings = () => (storefront().front_page.length > 0 ? '/?all' : '/');

export const isCategory = (id: string) => pathTo(id).at(-1)?.id === id;

/** Returns the parameters of a list with its category among them, or undefined if the address is not a list's. */
export function listParameters({ pathname, search }: { pathname: string; search: string }) {
  const parameters = new URLSearchParams(search);
  const category = pathname.match(/^\/categories\/([^/]+)/)?.[1];
  if (category) parameters.set('category', category);
  return category || pathname === '/' ? parameters : undefined;
}

/** The opposite of `listParameters`. A deleted category has no address of its own, but can still have listings. */
export function listAddress(parameters: URLSearchParams) {
  const rest = new URLSearchParams(parameters);
  const category = rest.get('category') ?? '';
  if (!isCategory(category)) return `${rest}` ? `/?${rest}` : allListings();
  rest.delete('category');
  return categoryPath(category) + (`${rest}` && `?${rest}`);
}
