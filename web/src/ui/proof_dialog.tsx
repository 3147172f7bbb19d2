/** Asks for a fresh proof of identity: a one-time code, or the password if the address is not verified. */
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { proofPrompt } from '../api/prompts';
import { useMe } from '../api/queries';
import { requestCode, type SentCode, verifyCode } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { ActionButton } from './action_button';
import { Button } from './button';
import { CodeForm } from './forms/code_form';
import { Field, Form } from './forms/form';

const show = (dialog: HTMLDialogElement | null) => dialog?.showModal();
const succeed = () => proofPrompt.finish(true);
const cancel = () => proofPrompt.finish(false);

export default function ProofDialog() {
  const t = useTexts();
  const verification = useMe()?.verification;
  const [sent, setSent] = useState<SentCode>();
  const send = (channel: SentCode['channel']) => requestCode({ purpose: 'reauthenticate', channel }).then(setSent);
  const cancelButton = <Button onPress={cancel}>{t.actions.cancel}</Button>;
  return (
    <dialog ref={show} className="proof" aria-labelledby="proof" onClose={cancel}>
      <div className="stacked">
        <h2 id="proof">{t.security.proof}</h2>
        <p className="quiet">{t.security.proofHint}</p>
        {sent ? (
          <CodeForm
            sent={sent}
            onSubmit={(entry) => verifyCode(entry).then(succeed)}
            onBack={() => setSent(undefined)}
          />
        ) : verification?.email_verified ? (
          <div className="buttons">
            <ActionButton kind="primary" action={() => send('email')}>
              {t.security.sendByEmail}
            </ActionButton>
            {verification.phone_verified && (
              <ActionButton action={() => send('sms')}>{t.security.sendBySms}</ActionButton>
            )}
            {cancelButton}
          </div>
        ) : (
          <Form
            submit={t.security.confirm}
            actions={cancelButton}
            onSubmit={({ current_password = '' }) =>
              bodyOf(api.POST('/v1/auth/reauthenticate', { body: { current_password } })).then(succeed)
            }
          >
            <Field
              name="current_password"
              type="password"
              label={t.account.currentPassword}
              autoComplete="current-password"
              isRequired
            />
          </Form>
        )}
      </div>
    </dialog>
  );
}
