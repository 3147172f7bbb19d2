import { translate } from '../../storefront';
import { flatten, stepsTo } from '../categories/tree';
import type { Category } from '../settings';

/** All categories with the names of their ancestors: "Bicycles › Road bikes". Of the retired ones, only `chosen`. */
export const categoryChoices = (categories: Category[], chosen: string | null) =>
  flatten(categories).flatMap(({ id }) => {
    const path = stepsTo(id, categories).map(({ category }) => category);
    if (id !== chosen && path.some(({ retired }) => retired)) return [];
    return [{ id, name: path.map(({ names }) => translate(names)).join(' › ') }];
  });
