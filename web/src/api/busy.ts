/** Repeats the requests that a busy market has refused without any effect. */
import { useSyncExternalStore } from 'react';

import { fetchWithSession, hasProblem } from './session';

/** No repetition begins later than this after the first attempt. */
const repeatingMsMax = 120_000;

/** The refused requests that wait for their next attempt, or for its response. */
const waiting = new Map<Request, Promise<Response>>();
const listeners = new Set<() => void>();
const notifyListeners = () => listeners.forEach((listener) => listener());

/** Returns up to twice the time, so that the people of a crowd do not all come back at once. */
export const spread = (timeMs: number) => timeMs * (1 + Math.random());
export const pause = (timeMs: number) => new Promise((resolve) => setTimeout(resolve, timeMs));

async function repeat(request: Request, refusal: Response): Promise<Response> {
  const endsAt = Date.now() + repeatingMsMax;
  let response = refusal;
  do {
    const waitMs = spread(1000 * (Number(response.headers.get('Retry-After')) || 1));
    if (Date.now() + waitMs > endsAt) break;
    await pause(waitMs);
    response = await fetchWithSession(request);
  } while (await hasProblem(response, 'overloaded'));
  return response;
}

/** Like `fetchWithSession`, but returns the refusal `overloaded` only if the market stays busy. */
export async function fetchWhenAdmitted(request: Request): Promise<Response> {
  // A change must not overtake a refused one of the same resource, which would then undo it.
  const earlier = [...waiting].filter(([{ url, method }]) => url === request.url && method !== 'GET');
  if (request.method !== 'GET') await Promise.allSettled(earlier.map(([, outcome]) => outcome));
  const response = await fetchWithSession(request);
  if (!(await hasProblem(response, 'overloaded'))) return response;
  const outcome = repeat(request, response);
  waiting.set(request, outcome);
  notifyListeners();
  return outcome.finally(() => {
    waiting.delete(request);
    notifyListeners();
  });
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
/** True while a refused request is being repeated. */
export const useIsMarketBusy = () => useSyncExternalStore(subscribe, () => waiting.size > 0);
