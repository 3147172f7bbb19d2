/** The page to which the OpenID Connect provider sends the browser back. */
import { useEffect, useState } from 'react';
import { Navigate, useNavigate } from 'react-router';

import { api, bodyOf, keyed, Problem } from '../api/client';
import {
  blameProvider,
  type CodeEntry,
  enterSession,
  renameProblem,
  requestCode,
  type SentCode,
  sessionChoices,
  signInWithCode,
  takeProviderVisit,
} from '../api/sign_in';
import { currentLanguage, useTexts } from '../texts/language';
import { deviceTimeZone } from '../texts/time_zones';
import { CodeForm } from '../ui/forms/code_form';
import { Field, Form } from '../ui/forms/form';
import { BackLink, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';

/** A new person whose address the provider has not verified. */
interface Newcomer {
  signup_token: string;
  email: string;
  invitation?: string;
  display_name?: string;
}

interface Outcome {
  next: string;
  sent?: SentCode;
  newcomer?: Newcomer;
}

const accountChoices = () => ({ locale: currentLanguage(), time_zone: deviceTimeZone(), ...sessionChoices() });

async function finishVisit(): Promise<Outcome> {
  const response = new URLSearchParams(location.search || location.hash.slice(1));
  const { code, state, name, error, error_description } = Object.fromEntries(response);
  const visit = takeProviderVisit();
  if (visit && state && error) {
    const body = { flow: visit.flow, state, error, error_description: error_description?.slice(0, 1000) };
    await bodyOf(api.POST('/v1/auth/oidc/refusal', { body })).catch(() => undefined);
  }
  if (!visit || !code || !state) throw new Problem(403, 'forbidden');
  const { flow, next, invitation, links } = visit;
  if (links) {
    await bodyOf(api.PUT('/v1/me/oidc', { body: { flow, code, state } })).catch(
      renameProblem('already_exists', 'taken'),
    );
    return { next };
  }
  const given = { invitation, display_name: name || undefined };
  try {
    const body = { flow, code, state, ...given, ...accountChoices() };
    const session = await bodyOf(api.POST('/v1/auth/login/oidc', { body }));
    if ('otp_id' in session) return { next, sent: session };
    enterSession(session);
    return { next };
  } catch (refusal) {
    const { signup_token, email } = (refusal as Problem).meta ?? {};
    if (!signup_token) throw refusal;
    return { next, newcomer: { ...given, signup_token: String(signup_token), email: String(email) } };
  }
}

const explainRefusal = <Result,>(call: Promise<Result>) =>
  call
    .catch(renameProblem('forbidden', 'provider_refused'))
    .catch(renameProblem('already_exists', 'link_first'))
    .catch(blameProvider);

/** Verifies an address with a one-time code, and creates the account. */
function NewcomerForm({ newcomer, onDone }: { newcomer: Newcomer; onDone: () => void }) {
  const t = useTexts();
  const [email, setEmail] = useState(newcomer.email);
  const [sent, setSent] = useState<SentCode>();
  async function sendCode(values: Record<string, string>) {
    const address = values.email?.trim() ?? '';
    setEmail(address);
    setSent(await requestCode({ purpose: 'sign_up', email: address, locale: currentLanguage() }));
  }
  async function signUp(entry: CodeEntry) {
    const body = { ...newcomer, email, ...entry, ...accountChoices() };
    enterSession(await explainRefusal(bodyOf(api.POST('/v1/auth/signup/oidc', { params: { header: keyed }, body }))));
    onDone();
  }
  if (sent) return <CodeForm sent={sent} onSubmit={signUp} onBack={() => setSent(undefined)} />;
  return (
    <Form submit={t.security.sendByEmail} onSubmit={sendCode}>
      <p>{t.security.confirmAddress}</p>
      <Field name="email" type="email" label={t.account.email} defaultValue={email} autoComplete="email" isRequired />
    </Form>
  );
}

/** The provider accepts its code once, however often this page is mounted. */
let finishing: Promise<Outcome> | undefined;

export default function SignInProvider() {
  const t = useTexts();
  const navigate = useNavigate();
  const [outcome, setOutcome] = useState<Outcome>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    finishing ??= explainRefusal(finishVisit());
    finishing.then(setOutcome, setError);
  }, []);
  if (outcome && !outcome.sent && !outcome.newcomer) return <Navigate to={outcome.next} replace />;
  return (
    <Page title={t.signIn.title} width="narrow" above={<BackLink to="/sign-in" name={t.security.back} />}>
      {outcome?.sent && (
        <CodeForm
          sent={outcome.sent}
          onBack={() => void navigate('/sign-in')}
          onSubmit={(entry) => signInWithCode(entry).then(() => void navigate(outcome.next, { replace: true }))}
        />
      )}
      {outcome?.newcomer && (
        <NewcomerForm newcomer={outcome.newcomer} onDone={() => void navigate(outcome.next, { replace: true })} />
      )}
      {!outcome && !error && <Loading count={1} />}
      <ProblemNote error={error} />
    </Page>
  );
}
