import { useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf, isWeakPassword, keyed, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import {
  type CodeEntry,
  enterSession,
  methodsQuery,
  renameProblem,
  requestCode,
  type SentCode,
  sessionChoices,
  useMethods,
  visitProvider,
} from '../api/sign_in';
import { JoinRule } from '../membership/join_rule';
import { currentLanguage, useTexts } from '../texts/language';
import { regionalForm } from '../texts/locale';
import { deviceTimeZone } from '../texts/time_zones';
import { ActionButton } from '../ui/action_button';
import { Checkbox } from '../ui/forms/checkbox';
import { CodeForm } from '../ui/forms/code_form';
import { Field, Form } from '../ui/forms/form';
import { giveConsent, RevisionLinks, useRequiredPages } from '../ui/legal';
import { Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Welcome } from './welcome';
import { useNext } from './sign_in';

/** The form for the code has no password field that could show this refusal. */
function showWeakPasswordAsNote(error: unknown): never {
  throw error instanceof Problem && error.errors.some(isWeakPassword) ? new Problem(422, 'weak_password') : error;
}

export default function SignUp() {
  const t = useTexts();
  return (
    <Page title={t.signUp.title} width="narrow" above={<Welcome />}>
      <SignUpForm next={useNext()} />
    </Page>
  );
}

interface SignUpProps {
  next: string;
  knownEmail?: string;
  onDone?: () => void;
  /** An invitation, or the token of the setup link, which exempts the first owner from the safeguards. */
  token?: string | null;
  /** The holder of the setup link needs no code, because the market's mail may not work yet. */
  isFirstOwner?: boolean;
}

/** Leads to the address `next` afterwards. In a dialog it calls `onDone` instead, and has no link to the sign-in. */
export function SignUpForm({ next, knownEmail, onDone, token, isFirstOwner }: SignUpProps) {
  const t = useTexts();
  const navigate = useNavigate();
  const toAccept = useRequiredPages();
  const methods = useMethods();
  const invitation = useSearchParams()[0].get('invitation') ?? token ?? undefined;
  const [step, setStep] = useState<{ values: Record<string, string>; sent: SentCode }>();
  const locale = regionalForm(currentLanguage(), navigator.languages);
  async function signUp({ email = '', password = '', display_name = '' }: Record<string, string>, entry?: CodeEntry) {
    const profile = { email: email.trim(), display_name, locale, time_zone: deviceTimeZone() };
    const body = { ...profile, password, invitation, ...entry, ...sessionChoices() };
    const call = api.POST('/v1/auth/signup', { params: { header: keyed }, body });
    enterSession(await bodyOf(call).catch(renameProblem('already_exists', 'email_taken')));
    await giveConsent(toAccept).catch(() => undefined); // if this fails, the next page asks again
    if (onDone) onDone();
    else navigate(next, { replace: true });
  }
  async function submit(values: Record<string, string>) {
    if (isFirstOwner) return signUp(values);
    // The owner may have connected a mail server since the page was loaded.
    if (!(await queryClient.fetchQuery({ ...methodsQuery, staleTime: 0 })).signup_needs_code) return signUp(values);
    setStep({ values, sent: await requestCode({ purpose: 'sign_up', email: values.email, locale }) });
  }
  return (
    <>
      {step && (
        <CodeForm
          sent={step.sent}
          onSubmit={(entry) => signUp(step.values, entry).catch(showWeakPasswordAsNote)}
          onBack={() => setStep(undefined)}
        />
      )}
      <div hidden={!!step}>
        <Form submit={t.signUp.submit} onSubmit={submit}>
          {!invitation && <JoinRule />}
          {methods.signup_needs_invitation && !invitation && <ProblemNote>{t.security.denied.invitation}</ProblemNote>}
          <Field
            name="display_name"
            label={t.account.name}
            hint={t.account.nameHint}
            autoComplete="name"
            isRequired
            maxLength={80}
            autoFocus
          />
          <Field
            name="email"
            type="email"
            label={t.account.email}
            defaultValue={knownEmail}
            autoComplete="username"
            isRequired
          />
          <Field
            name="password"
            type="password"
            label={t.account.password}
            hint={t.account.passwordHint}
            autoComplete="new-password"
            minLength={8}
            isRequired
          />
          {toAccept.length > 0 && (
            <Checkbox required>
              {t.legal.iAccept} <RevisionLinks pages={toAccept} target="_blank" />
            </Checkbox>
          )}
        </Form>
      </div>
      <div className="buttons other-ways">
        {methods.provider_name && (
          <ActionButton action={() => visitProvider({ next, invitation })}>
            {t.security.continueWith({ name: methods.provider_name })}
          </ActionButton>
        )}
      </div>
      <p className="quiet" hidden={!!onDone}>
        {t.signUp.isKnown} <Link to={`/sign-in?next=${encodeURIComponent(next)}`}>{t.signIn.title}</Link>
      </p>
    </>
  );
}
