import { Link, useNavigate } from 'react-router-dom';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import { guestToken, startSession } from '../api/session';
import { currentLanguage, useTexts } from '../texts/language';
import { Field, Form } from '../ui/form';
import { Page } from '../ui/page';
import { Welcome } from '../ui/welcome';
import { useNext } from './sign_in';

export default function SignUp() {
  const t = useTexts();
  const navigate = useNavigate();
  const next = useNext();
  return (
    <Page title={t.signUp.title} width="narrow" above={<Welcome />}>
      <Form
        submit={t.signUp.submit}
        onSubmit={async ({ email = '', password = '', display_name = '' }) => {
          const body = {
            email: email.trim(),
            password,
            display_name,
            locale: currentLanguage(),
            cookie: true,
            guest_token: guestToken(),
          };
          const call = api.POST('/v1/auth/signup', { params: { header: keyed }, body });
          const { user, expires_in } = await bodyOf(call).catch((error: Problem) => {
            throw error.code === 'already_exists' ? new Problem(409, 'email_taken') : error;
          });
          startSession(expires_in);
          queryClient.setQueryData(['me'], user);
          navigate(next, { replace: true });
        }}
      >
        <Field
          name="display_name"
          label={t.account.name}
          hint={t.account.nameHint}
          autoComplete="name"
          isRequired
          maxLength={80}
          autoFocus
        />
        <Field name="email" type="email" label={t.account.email} autoComplete="username" isRequired />
        <Field
          name="password"
          type="password"
          label={t.account.password}
          hint={t.account.passwordHint}
          autoComplete="new-password"
          minLength={8}
          isRequired
        />
      </Form>
      <p className="quiet">
        {t.signUp.isKnown} <Link to={`/sign-in?next=${encodeURIComponent(next)}`}>{t.signIn.title}</Link>
      </p>
    </Page>
  );
}
