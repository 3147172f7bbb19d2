/** The way through the tree of categories: a strip of pictures, and a row of chips for each level below it. */
import { Link } from 'react-router-dom';

import { type Category, pathTo, translate, useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { useAddress } from './browse_address';
import { mainCategories } from './category';
import { CategoryPicture } from './category_picture';

/** More categories than this spread over the width of the page. */
const stripFill = 10;

export type Counts = Record<string, number>;

export const FacetCount = ({ count }: { count?: number }) => !!count && <span className="facet-count"> {count}</span>;

export function CategoryNavigation({ chosen = '', counts }: { chosen?: string; counts?: Counts }) {
  const t = useTexts();
  const to = useAddress();
  const main = mainCategories(useStorefront().categories);
  const path = pathTo(chosen, main);
  // The search counts only within the chosen category.
  const countOf = (id: string) => <FacetCount count={`${id}.`.startsWith(chosen && `${chosen}.`) ? counts?.[id] : 0} />;
  const withHits = chosen ? [] : main.filter((one) => counts?.[one.id]);
  const shown = withHits.length > 0 ? withHits : main;
  const childrenOf = (parent: Category) => parent.children.filter((one) => !one.retired);
  const chip = (id: string, name: string, isCurrent: boolean) => (
    <li key={id}>
      <Link className="chip" to={to({ category: id })} aria-current={isCurrent ? 'true' : undefined}>
        {name}
        {countOf(id)}
      </Link>
    </li>
  );
  return (
    <nav aria-label={t.browse.categories} className="categories">
      <ul className={`category-strip ${shown.length > stripFill ? 'full' : ''}`}>
        {shown.map((one) => (
          <li key={one.id}>
            <Link
              to={to({ category: one === path[0] ? '' : one.id })}
              aria-current={one === path[0] ? 'true' : undefined}
            >
              <CategoryPicture id={one.id} />
              <span>
                {translate(one.names)}
                {countOf(one.id)}
              </span>
            </Link>
          </li>
        ))}
      </ul>
      {path
        .filter((parent) => childrenOf(parent).length > 0)
        .map((parent) => (
          <ul key={parent.id} className="chips" aria-label={translate(parent.names)}>
            {chip(parent.id, t.browse.allOf, parent.id === chosen)}
            {childrenOf(parent).map((one) => chip(one.id, translate(one.names), path.includes(one)))}
          </ul>
        ))}
    </nav>
  );
}
