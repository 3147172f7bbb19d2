import { useState } from 'react';
import { useLocation, useNavigate } from 'react-router';

import { api, bodyOf } from '../api/client';
import { enterSession, type SentCode, sessionChoices } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { CodeForm } from '../ui/forms/code_form';
import { Field, Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { BackLink, Page } from '../ui/page';
import { useNext } from './sign_in';

/** Sets a password with a code. A person who comes for their first sign-in is also signed in. */
export default function PasswordReset() {
  const { security: t, account, signIn } = useTexts();
  const navigate = useNavigate();
  const next = useNext();
  const location = useLocation();
  const signInPage = `/sign-in${location.search}`;
  const firstSignIn = (location.state as { firstSignIn?: string } | null)?.firstSignIn;
  const [email, setEmail] = useState(firstSignIn ?? '');
  const [sent, setSent] = useState<SentCode>();
  async function signInAtOnce(password: string) {
    const body = { email: email.trim(), password, ...sessionChoices() };
    const response = await bodyOf(api.POST('/v1/auth/login', { body })).catch(() => undefined);
    if (!response || 'otp_id' in response) return false;
    enterSession(response);
    return true;
  }
  return (
    <Page
      title={firstSignIn ? signIn.withCode : t.reset}
      width="narrow"
      above={<BackLink to={signInPage} name={signIn.title} />}
    >
      {sent ? (
        <CodeForm
          sent={sent}
          hint={t.resetSent}
          onBack={() => setSent(undefined)}
          onSubmit={async (entry, { new_password = '' }) => {
            await bodyOf(api.POST('/v1/auth/password/reset', { body: { ...entry, new_password } }));
            if (firstSignIn && (await signInAtOnce(new_password))) return void navigate(next, { replace: true });
            notify(t.resetDone);
            navigate(signInPage, { replace: true });
          }}
        >
          <Field
            name="new_password"
            type="password"
            label={account.newPassword}
            hint={account.passwordHint}
            autoComplete="new-password"
            minLength={8}
            isRequired
          />
        </CodeForm>
      ) : (
        <Form
          submit={t.sendByEmail}
          onSubmit={() => bodyOf(api.POST('/v1/auth/password/forgot', { body: { email } })).then(setSent)}
        >
          {firstSignIn && <p>{signIn.codeSteps}</p>}
          <Field
            name="email"
            type="email"
            label={account.email}
            value={email}
            onChange={setEmail}
            autoComplete="username"
            isRequired
            autoFocus
          />
        </Form>
      )}
      <p className="quiet">{firstSignIn ? `${signIn.codeResets} ${t.resetHint}` : t.resetHint}</p>
    </Page>
  );
}
