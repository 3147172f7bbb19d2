/** The page of the link that a sign-up mails. The secret is the address's fragment. */
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { meQuery, queryClient, useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { Load, Page } from '../ui/page';
import { SignInForm } from './sign_in';

async function verify(secret: string): Promise<'done' | 'wrongLink'> {
  try {
    await bodyOf(api.POST('/v1/auth/verify-email', { body: { secret } }));
  } catch (error) {
    if (error instanceof Problem && [403, 422].includes(error.status)) return 'wrongLink';
    throw error;
  }
  await queryClient.refetchQueries(meQuery);
  return 'done';
}

export default function VerifyEmail() {
  const t = useTexts();
  const me = useMe();
  const { hash } = useLocation();
  const query = useQuery({
    queryKey: ['verification link', hash, me?.id],
    queryFn: () => verify(hash.slice(1)),
    enabled: !!me,
    staleTime: Infinity,
  });
  return (
    <Page title={t.signUp.verify.title} width="narrow">
      <div className="stacked">
        {me === null ? (
          <>
            <p>{t.signUp.verify.signInFirst}</p>
            <SignInForm next="/" onDone={() => undefined} />
          </>
        ) : (
          <>
            <Load query={query}>{(outcome) => <p role="status">{t.signUp.verify[outcome]}</p>}</Load>
            {query.data === 'done' ? (
              <Link className="button primary" to="/">
                {t.actions.browse}
              </Link>
            ) : (
              <Link to="/account/security">{t.security.title}</Link>
            )}
          </>
        )}
      </div>
    </Page>
  );
}
