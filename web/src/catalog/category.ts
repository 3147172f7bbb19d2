/** Lookups in the tree of categories. A listing or an address can name a category that is retired or deleted. */
import { type Category, pathTo, storefront, translate, type WayToSell } from '../market/storefront';
import type { Choice } from '../ui/forms/select';

const offered = (categories: Category[]) => categories.filter((one) => !one.retired);

/** Returns the categories that a visitor chooses from first. A single top category would offer no choice. */
export function mainCategories(categories: Category[]): Category[] {
  const top = offered(categories);
  const children = top.length === 1 ? offered(top[0]!.children) : [];
  return children.length > 0 ? children : top;
}

/** Returns undefined for a category that is deleted, is retired, or has a retired ancestor. */
export function findOfferedCategory(id: string, categories = storefront().categories): Category | undefined {
  const path = pathTo(id, categories);
  return path.some((one) => one.retired) ? undefined : path.find((one) => one.id === id);
}

/** A deleted category is named after its id: `bikes.folding-bikes` becomes "Folding bikes". */
export function categoryName(id: string): string {
  const category = pathTo(id).find((one) => one.id === id);
  if (category) return translate(category.names);
  const words = id.slice(id.lastIndexOf('.') + 1).replaceAll('-', ' ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}

export function wayToSellIn(id: string): WayToSell {
  if (!storefront().has_checkout) return 'contact';
  return pathTo(id).findLast((one) => one.way_to_sell)?.way_to_sell ?? 'buy';
}

/** Returns the categories that take listings, each followed by its children. A listing can stay in its `present` one. */
export function categoryChoices(present?: string): Choice[] {
  const list = (categories: Category[], ancestors: string[]): Choice[] =>
    offered(categories).flatMap(({ id, names, children }) => [
      { id, name: translate(names), depth: ancestors.length, trail: ancestors.join(' › ') },
      ...list(children, [...ancestors, translate(names)]),
    ]);
  const kept = present && !findOfferedCategory(present) ? [{ id: present, name: categoryName(present) }] : [];
  return [...kept, ...list(storefront().categories, [])];
}
