import { useSearchParams } from 'react-router-dom';

import { storefront } from '../market/storefront';
import { validFilters } from './field_filters';

/** New values for parameters of the address. An empty one removes the parameter. */
export type AddressChanges = Record<string, string | string[]>;

/** The address of the list of all listings. It is the front page, unless the owner has given that sections. */
export const allListings = () => (storefront().front_page.length > 0 ? '/?all' : '/');

/** Returns a function that gives the address of the list with other filters. */
export function useAddress() {
  const [address] = useSearchParams();
  return (changes: AddressChanges) => {
    const next = new URLSearchParams(address);
    const replace = (name: string, values: string[]) => {
      next.delete(name);
      for (const value of values) if (value) next.append(name, value);
    };
    for (const [name, values] of Object.entries({ ...changes, all: '' })) replace(name, [values].flat());
    replace('field', validFilters(next.getAll('field'), next.get('category')));
    return `${next}` ? `/?${next}` : allListings();
  };
}
