/** Asks staff for their second factor. Without one, they add it here, or learn where to get the link for that. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf } from '../api/client';
import { factorPrompt } from '../api/prompts';
import { proveWithPasskey, renameProblem, useMethods } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { Load } from '../ui/page';
import { AddFactor, firstSettingsQuery, hasFactor } from './second_factor';

const show = (dialog: HTMLDialogElement | null) => dialog?.showModal();
const succeed = () => factorPrompt.finish(true);
const cancel = () => factorPrompt.finish(false);

export default function SecondFactorDialog() {
  const { security: t, actions } = useTexts();
  const query = useQuery(firstSettingsQuery('dialog'));
  return (
    <dialog ref={show} className="proof" aria-labelledby="second-factor" onClose={cancel}>
      <div className="stacked">
        <h2 id="second-factor">{t.factor.title}</h2>
        <p className="quiet">{t.factor.why}</p>
        <Load query={query}>
          {(settings) => {
            if (hasFactor(settings))
              return <Prove hasPasskey={settings.passkeys.length > 0} hasApp={settings.has_authenticator} />;
            return settings.needs_enrolment_link ? <p>{t.factor.needsLink}</p> : <AddFactor onDone={succeed} />;
          }}
        </Load>
        <Button onPress={cancel}>{actions.cancel}</Button>
      </div>
    </dialog>
  );
}

function Prove({ hasPasskey, hasApp }: { hasPasskey: boolean; hasApp: boolean }) {
  const t = useTexts().security;
  const { hasPasskeys: isPasskeyOffered, passkey_origin } = useMethods();
  const sendCode = ({ code = '' }) =>
    bodyOf(api.POST('/v1/auth/second-factor/code', { body: { code: code.trim() } }))
      .catch(renameProblem('otp_locked', 'app_locked'))
      .then(succeed);
  return (
    <>
      {hasPasskey && isPasskeyOffered && (
        <ActionButton kind="primary" action={() => proveWithPasskey().then(succeed)}>
          {t.usePasskey}
        </ActionButton>
      )}
      {hasPasskey && !isPasskeyOffered && passkey_origin && (
        <p>
          {t.factor.passkeyElsewhere} <a href={passkey_origin + location.pathname}>{passkey_origin}</a>
        </p>
      )}
      {hasApp && (
        <Form submit={t.confirm} isSecondary={hasPasskey} onSubmit={sendCode}>
          <Field name="code" label={t.app.code} hint={t.app.codeHint} autoComplete="off" maxLength={16} isRequired />
        </Form>
      )}
      <p className="quiet">{t.factor.lost}</p>
    </>
  );
}
