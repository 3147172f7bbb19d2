/** The way through the tree of categories: a strip of pictures at its top, and plain links within a search. */
import { Link } from 'react-router';

import { type Category, pathTo, translate, useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { useAddress } from './browse_address';
import { mainCategories } from './category';
import { CategoryPicture } from './category_picture';

export type Counts = Record<string, number>;

export const FacetCount = ({ count }: { count?: number }) => !!count && <span className="facet-count"> {count}</span>;

export function CategoryStrip({ categories }: { categories: Category[] }) {
  const to = useAddress();
  return (
    <ul className="category-strip">
      {categories.map(({ id, names }) => (
        <li key={id}>
          <Link to={to({ category: id })}>
            <CategoryPicture id={id} />
            {translate(names)}
          </Link>
        </li>
      ))}
    </ul>
  );
}

/** Skips the levels at which one category has all hits, so that one tap leads to its sizes and brands. */
function closestToHits(categories: Category[], counts: Counts = {}): Category[] {
  const [only, second] = categories;
  if (!only || second) return categories;
  const children = only.children.filter(({ id, retired }) => !retired && counts[id]);
  const hasAll = children.some(({ id }) => counts[id] === counts[only.id]);
  return hasAll ? closestToHits(children, counts) : [only, ...children];
}

/** A link one level up, then the children of the chosen category, or its siblings if it has none. */
export function CategoryLinks({ chosen = '', counts }: { chosen?: string; counts?: Counts }) {
  const t = useTexts();
  const to = useAddress();
  const main = mainCategories(useStorefront().categories);
  const path = pathTo(chosen, main);
  const parent = path.at(-2);
  const childrenOf = (category?: Category) => category?.children.filter((one) => !one.retired) ?? main;
  const children = childrenOf(path.at(-1));
  // The search counts only within the chosen category, so siblings have no counts.
  const withHits = children.filter(({ id }) => counts?.[id]);
  const offered = chosen ? withHits : closestToHits(withHits, counts);
  const shown = [offered, children].find((list) => list.length > 0) ?? childrenOf(parent);
  return (
    <ul className="category-links">
      {path.length > 0 && (
        <li>
          <Link to={to({ category: parent?.id ?? '' })}>
            <Icon name="back" />
            {parent ? translate(parent.names) : t.browse.allOf}
          </Link>
        </li>
      )}
      {shown.map(({ id, names }) => (
        <li key={id}>
          <Link to={to({ category: id })} aria-current={id === chosen ? 'true' : undefined}>
            {translate(names)}
            <FacetCount count={counts?.[id]} />
          </Link>
        </li>
      ))}
    </ul>
  );
}
