/** The delivery table of the owner's draft. */
import type { DeliveryTable } from '../../delivery_table';
import { useStorefront } from '../../storefront';
import { useDraft } from '../draft';

const emptyTable: DeliveryTable = { sizes: [], zones: [], pickup_categories: [] };

/** Settings without a table use the built-in one, of which the first change makes a copy. */
export function useTable() {
  const { draft, change } = useDraft();
  const inForce = useStorefront().delivery ?? emptyTable;
  return {
    table: draft.delivery ?? inForce,
    /** The table as listings know it. */
    inForce,
    edit: (apply: (next: DeliveryTable) => void) =>
      change((next) => apply((next.delivery ??= structuredClone(inForce)))),
  };
}

/** Listings name a size by its id, so a new entry must not get the id of a removed one. */
export const newId = (kind: string) => `${kind}-${Date.now().toString(36)}`;
