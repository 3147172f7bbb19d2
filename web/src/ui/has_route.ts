import { createContext } from 'react';

/** Returns whether the shop has a route for a path. app.tsx provides it, so that no page imports the router. */
export const HasRoute = createContext<(path: string) => boolean>(() => true);
