/** What the pages of a category and of a field share. */
import { useOwnerTexts } from '../../../texts/owner_texts';
import { translate } from '../../storefront';
import { useDraft } from '../draft';
import type { Category } from '../settings';
import { addressOf } from './address';
import { findCategory, type Step } from './tree';

/** `saved` is undefined for a category that only the draft has. `edit` changes the draft's copy. */
export function useCategory(id: string) {
  const { saved, change } = useDraft();
  return {
    saved: findCategory(id, saved.categories),
    edit: (edit: (next: Category) => void) => change((next) => edit(findCategory(id, next.categories)!)),
  };
}

/** Returns a function that gives the name of an entry, also while the owner has emptied it. */
export function useNameOf() {
  const t = useOwnerTexts().editors;
  return ({ names }: Pick<Category, 'names'>) => translate(names) || t.unnamed;
}

/** The links to the top of the tree and to these categories. */
export function useTrail(steps: Step[]) {
  const t = useOwnerTexts().editors;
  const nameOf = useNameOf();
  const links = steps.map(({ category }) => ({ to: addressOf(category.id), name: nameOf(category) }));
  return [{ to: addressOf(), name: t.categories.title }, ...links];
}
