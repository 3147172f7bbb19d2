import { useSyncExternalStore } from 'react';
import { useLocation } from 'react-router';

import { listAddress, listParameters } from './addresses';
import { validFilters } from './field_filters';

/** New values for parameters of the address. An empty one removes the parameter. */
export type AddressChanges = Record<string, string | string[]>;

/** The words and filters in the address. Other pages than lists have none. */
export const useListAddress = () => listParameters(useLocation()) ?? new URLSearchParams();

let typedWords: string | undefined;
const listeners = new Set<() => void>();

export function setTypedWords(words: string | undefined) {
  typedWords = words;
  for (const listener of listeners) listener();
}
function listen(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** The text of the search field. It differs from the address until the person searches or chooses a filter. */
export function useTypedWords() {
  const searched = useListAddress().get('q');
  return useSyncExternalStore(listen, () => typedWords) ?? searched ?? '';
}

/** Returns a function that gives the address of the list with other filters, and with the words that are typed. */
export function useAddress() {
  const address = useListAddress();
  const q = useTypedWords().trim();
  return (changes: AddressChanges) => {
    const next = new URLSearchParams(address);
    const replace = (name: string, values: string[]) => {
      next.delete(name);
      for (const value of values) if (value) next.append(name, value);
    };
    for (const [name, values] of Object.entries({ q, ...changes, all: '', cursor: '' })) replace(name, [values].flat());
    replace('field', validFilters(next.getAll('field'), next.get('category'), !!next.get('q')));
    return listAddress(next);
  };
}
