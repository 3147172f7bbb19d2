import { Link, useNavigate, useSearchParams } from 'react-router-dom';

import { api, bodyOf, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import { guestToken, startSession } from '../api/session';
import { useTexts } from '../texts/language';
import { Field, Form } from '../ui/form';
import { Page } from '../ui/page';
import { Welcome } from '../ui/welcome';

/** The address within the shop to which people return after signing in. */
export function useNext() {
  const [address] = useSearchParams();
  const next = address.get('next') ?? '/';
  return /^\/(?![/\\])/.test(next) ? next : '/';
}

export default function SignIn() {
  const t = useTexts();
  const navigate = useNavigate();
  const next = useNext();
  return (
    <Page title={t.signIn.title} width="narrow" above={<Welcome />}>
      <Form
        submit={t.signIn.submit}
        onSubmit={async ({ email = '', password = '' }) => {
          const call = api.POST('/v1/auth/login', {
            body: { email: email.trim(), password, cookie: true, guest_token: guestToken() },
          });
          const { user, expires_in } = await bodyOf(call).catch((error: Problem) => {
            throw error.code === 'unauthenticated' ? new Problem(401, 'wrong_password') : error;
          });
          startSession(expires_in);
          queryClient.setQueryData(['me'], user);
          navigate(next, { replace: true });
        }}
      >
        <Field name="email" type="email" label={t.account.email} autoComplete="username" isRequired autoFocus />
        <Field name="password" type="password" label={t.account.password} autoComplete="current-password" isRequired />
      </Form>
      <p className="quiet">
        {t.signIn.isNew} <Link to={`/sign-up?next=${encodeURIComponent(next)}`}>{t.signUp.title}</Link>
      </p>
    </Page>
  );
}
