/** Continues what a visitor began, once they have signed in or up. */
import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';

import { signInPrompt } from '../api/prompts';
import { useMe } from '../api/queries';

/** It is in the session storage, because a sign-in at a provider loads the page again. */
const intentKey = 'intent';
const intentLifetimeMs = 15 * 60_000;

export const forgetIntent = () => sessionStorage.removeItem(intentKey);
const readIntent = () => JSON.parse(sessionStorage.getItem(intentKey) ?? 'null');

// Only the return from a provider and the reset of a password continue an intent after a page load.
if (!location.pathname.startsWith('/sign-in/')) forgetIntent();

/** Forgets the intent when the person leaves the pages for signing in, unless they return to its page signed in. */
export function useAbandonedIntent() {
  const { pathname } = useLocation();
  const isVisitor = useMe() === null;
  const lastPath = useRef(pathname);
  useEffect(() => {
    const hasLeft = pathname !== lastPath.current && !pathname.startsWith('/sign-');
    lastPath.current = pathname;
    if (hasLeft && (isVisitor || readIntent()?.path !== pathname)) forgetIntent();
  }, [pathname, isVisitor]);
}

/**
 * Returns a function that runs `action`. A visitor is asked to sign in first; the component that then has the same
 * `name` runs its own action, once. The input must be JSON.
 */
export function useAfterSignIn<Input = void>(name: string, action: (input: Input) => unknown) {
  const me = useMe();
  const isAsking = signInPrompt.useIsOpen(); // a sign-up still records the consents when the account exists
  const isSignedIn = !!me && !isAsking;
  const latest = useRef(action);
  useEffect(() => {
    latest.current = action;
  });
  useEffect(() => {
    const intent = isSignedIn && readIntent();
    if (intent?.name !== name) return;
    forgetIntent();
    if (Date.now() - intent.at < intentLifetimeMs) latest.current(intent.input);
  }, [isSignedIn, name]);
  return (input: Input) => {
    if (me !== null) return void action(input);
    sessionStorage.setItem(intentKey, JSON.stringify({ name, input, path: location.pathname, at: Date.now() }));
    void signInPrompt.ask();
  };
}
