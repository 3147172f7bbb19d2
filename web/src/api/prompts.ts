/** Lets requests and actions wait for a dialog that the shell shows over the page. */
import { useSyncExternalStore } from 'react';

function makePrompt<Outcome = true>() {
  let waiting: ((outcome: Outcome | false) => void)[] = [];
  const listeners = new Set<() => void>();
  const notifyListeners = () => listeners.forEach((listener) => listener());
  function subscribe(listener: () => void) {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }
  return {
    /** Returns false if the person closes the dialog. */
    ask: () =>
      new Promise<Outcome | false>((resolve) => {
        waiting.push(resolve);
        notifyListeners();
      }),
    finish(outcome: Outcome | false) {
      for (const resolve of waiting) resolve(outcome);
      waiting = [];
      notifyListeners();
    },
    useIsOpen: () => useSyncExternalStore(subscribe, () => waiting.length > 0),
  };
}

/** For a request that was refused with `proof_required`. */
export const proofPrompt = makePrompt();
/** For one that was refused with `second_factor_required`. */
export const factorPrompt = makePrompt();
/** For one that was refused with `work_required`. The outcome is the value of the header Altcha. */
export const workPrompt = makePrompt<string>();
export const signInPrompt = makePrompt();

let holds = 0;

/**
 * Marks the page as in use, until the returned function is called. If the session ends meanwhile, the page stays and
 * the person signs in over it. A page that is not in use gives way to the sign-in page.
 */
export function holdPage(): () => void {
  ++holds;
  return () => void --holds;
}
export const isPageHeld = () => holds > 0;
