/** Lets a request that was refused with `proof_required` wait for the dialog that asks for the proof. */
import { useSyncExternalStore } from 'react';

let waiting: ((isProved: boolean) => void)[] = [];
const listeners = new Set<() => void>();

/** Returns false if the person closes the dialog. */
export function askForProof(): Promise<boolean> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    for (const listener of listeners) listener();
  });
}

export function finishProof(isProved: boolean) {
  for (const resolve of waiting) resolve(isProved);
  waiting = [];
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
export const useNeedsProof = () => useSyncExternalStore(subscribe, () => waiting.length > 0);
