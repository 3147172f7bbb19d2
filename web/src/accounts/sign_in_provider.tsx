/** The page to which the OpenID Connect provider sends the browser back. */
import { useEffect, useState } from 'react';
import { Navigate, useNavigate } from 'react-router-dom';

import { api, bodyOf, Problem } from '../api/client';
import {
  enterSession,
  renameProblem,
  type SentCode,
  sessionChoices,
  signInWithCode,
  takeProviderVisit,
} from '../api/sign_in';
import { currentLanguage, useTexts } from '../texts/language';
import { deviceTimeZone } from '../texts/time_zones';
import { CodeForm } from '../ui/forms/code_form';
import { BackLink, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';

interface Outcome {
  next: string;
  sent?: SentCode;
}

async function finishVisit(): Promise<Outcome> {
  const { code, state } = Object.fromEntries(new URLSearchParams(location.search));
  const visit = takeProviderVisit();
  if (!visit || !code || !state) throw new Problem(403, 'forbidden');
  const { flow, next, invitation, links } = visit;
  if (links) {
    await bodyOf(api.PUT('/v1/me/oidc', { body: { flow, code, state } })).catch(
      renameProblem('already_exists', 'taken'),
    );
    return { next };
  }
  const profile = { locale: currentLanguage(), time_zone: deviceTimeZone() };
  const body = { flow, code, state, invitation, ...profile, ...sessionChoices() };
  const response = await bodyOf(api.POST('/v1/auth/login/oidc', { body })).catch(
    renameProblem('already_exists', 'link_first'),
  );
  if ('otp_id' in response) return { next, sent: response };
  enterSession(response);
  return { next };
}

/** The provider accepts its code once, however often this page is mounted. */
let finishing: Promise<Outcome> | undefined;

export default function SignInProvider() {
  const t = useTexts();
  const navigate = useNavigate();
  const [outcome, setOutcome] = useState<Outcome>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    finishing ??= finishVisit().catch(renameProblem('forbidden', 'provider_refused'));
    finishing.then(setOutcome, setError);
  }, []);
  if (outcome && !outcome.sent) return <Navigate to={outcome.next} replace />;
  return (
    <Page title={t.signIn.title} width="narrow" above={<BackLink to="/sign-in" name={t.security.back} />}>
      {outcome?.sent && (
        <CodeForm
          sent={outcome.sent}
          onBack={() => navigate('/sign-in')}
          onSubmit={(entry) => signInWithCode(entry).then(() => navigate(outcome.next, { replace: true }))}
        />
      )}
      {!outcome && !error && <Loading count={1} />}
      <ProblemNote error={error} />
    </Page>
  );
}
