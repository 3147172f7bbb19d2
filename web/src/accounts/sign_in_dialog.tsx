/** Signs a person in over the page: a visitor who began something, or somebody whose session has ended. */
import '../ui/sign_in.css';

import { useEffect, useState } from 'react';
import { useLocation } from 'react-router';

import { signInPrompt } from '../api/prompts';
import { useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { forgetIntent } from '../ui/after_sign_in';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { SignInForm } from './sign_in';
import { SignUpForm } from './sign_up';

const show = (dialog: HTMLDialogElement | null) => dialog?.showModal();
const succeed = () => signInPrompt.finish(true);
function cancel() {
  forgetIntent();
  signInPrompt.finish(false);
}

export default function SignInDialog() {
  const t = useTexts();
  const { pathname, search } = useLocation();
  const [firstPath] = useState(pathname);
  const [signedOut] = useState(useMe());
  const [isNew, setNew] = useState(false);
  useEffect(() => {
    if (pathname === firstPath) return;
    // The reset of a password leads back to this page, and the action then continues.
    if (pathname.startsWith('/sign-in')) signInPrompt.finish(false);
    else cancel();
  }, [pathname, firstPath]);
  const form = { next: pathname + search, onDone: succeed };
  return (
    <dialog ref={show} className="proof sign-in" aria-labelledby="sign-in" onClose={cancel}>
      <h2 id="sign-in">{isNew ? t.signUp.title : t.signIn.title}</h2>
      <p className="quiet">{signedOut ? t.signIn.ended : t.signIn.toContinue}</p>
      {isNew ? <SignUpForm {...form} /> : <SignInForm {...form} knownEmail={signedOut?.email} />}
      {!signedOut && (
        <p className="quiet">
          {isNew ? t.signUp.isKnown : t.signIn.isNew}{' '}
          <Button kind="plain" onPress={() => setNew(!isNew)}>
            {isNew ? t.signIn.title : t.signUp.title}
          </Button>
        </p>
      )}
      <Button kind="round" aria-label={t.actions.close} onPress={cancel}>
        <Icon name="close" />
      </Button>
    </dialog>
  );
}
