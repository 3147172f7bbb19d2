import { useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf, type Problem } from '../api/client';
import {
  enterSession,
  renameProblem,
  type SentCode,
  sessionChoices,
  signInWithCode,
  signInWithPasskey,
  useMethods,
  visitProvider,
} from '../api/sign_in';
import { useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';
import { CodeForm } from '../ui/forms/code_form';
import { Field, Form } from '../ui/forms/form';
import { Page } from '../ui/page';
import { Welcome } from './welcome';

/** The address within the shop to which people return after signing in. */
export function useNext() {
  const [address] = useSearchParams();
  const next = address.get('next') ?? '/';
  return /^\/(?![/\\])/.test(next) ? next : '/';
}

interface Login {
  email: string;
  password: string;
  channel?: SentCode['channel'];
}

export default function SignIn() {
  const t = useTexts();
  const navigate = useNavigate();
  const next = useNext();
  return (
    <Page title={t.signIn.title} width="narrow" above={<Welcome />}>
      <SignInForm next={next} onDone={() => void navigate(next, { replace: true })} />
      <p className="quiet">
        {t.signIn.isNew} <Link to={`/sign-up?next=${encodeURIComponent(next)}`}>{t.signUp.title}</Link>
      </p>
      <p className="quiet">
        {t.support.lockedOut} <Link to="/support?from=/sign-in">{t.support.writeToUs}</Link>
      </p>
    </Page>
  );
}

interface SignInFormProps {
  /** The address to return to from a provider or from the reset of the password. */
  next: string;
  knownEmail?: string;
  onDone: () => void;
}

export function SignInForm({ next, knownEmail, onDone }: SignInFormProps) {
  const t = useTexts();
  const { hasPasskeys, provider_name } = useMethods();
  const [step, setStep] = useState<{ login: Login; sent: SentCode }>();
  const [refusedEmail, setRefusedEmail] = useState<string>();
  const resetPage = `/sign-in/reset?next=${encodeURIComponent(next)}`;
  async function signIn(login: Login) {
    const call = api.POST('/v1/auth/login', { body: { ...login, ...sessionChoices() } });
    const response = await bodyOf(call)
      .catch((error: Problem) => {
        // An account without a password is refused like any other, so everybody is offered the code.
        if (error.code === 'unauthenticated') setRefusedEmail(login.email);
        throw error;
      })
      .catch(renameProblem('unauthenticated', 'wrong_password'))
      .catch(renameProblem('account_suspended', 'account_banned'))
      .catch(renameProblem('not_verified', 'no_phone'));
    if ('otp_id' in response) return setStep({ login, sent: response });
    enterSession(response);
    onDone();
  }
  return (
    <>
      {step ? (
        <CodeForm
          sent={step.sent}
          onSubmit={(entry) => signInWithCode(entry).then(onDone)}
          onBack={() => setStep(undefined)}
        />
      ) : (
        <Form
          submit={t.signIn.submit}
          onSubmit={({ email = '', password = '' }) => signIn({ email: email.trim(), password })}
          actions={
            <Link className="button plain" to={resetPage}>
              {t.security.forgot}
            </Link>
          }
        >
          <Field
            name="email"
            type="email"
            label={t.account.email}
            defaultValue={knownEmail}
            autoComplete="username"
            isRequired
            autoFocus={!knownEmail}
          />
          <Field
            name="password"
            type="password"
            label={t.account.password}
            autoComplete="current-password"
            isRequired
            autoFocus={!!knownEmail}
          />
        </Form>
      )}
      {refusedEmail && !step && (
        <p className="quiet">
          {t.signIn.noPassword}{' '}
          <Link to={resetPage} state={{ firstSignIn: refusedEmail }}>
            {t.signIn.withCode}
          </Link>
        </p>
      )}
      <div className="buttons other-ways">
        {step && (
          <ActionButton action={() => signIn({ ...step.login, channel: 'sms' })}>{t.security.sendBySms}</ActionButton>
        )}
        {hasPasskeys && (
          <ActionButton action={() => signInWithPasskey().then(onDone)}>{t.security.usePasskey}</ActionButton>
        )}
        {provider_name && (
          <ActionButton action={() => visitProvider({ next })}>
            {t.security.continueWith({ name: provider_name })}
          </ActionButton>
        )}
      </div>
    </>
  );
}
