import './push.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import { requestCode, type SentCode, verifyCode } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { ActionButton } from './action_button';
import { CodeForm } from './forms/code_form';
import { Icon } from './icons';
import { notify } from './notices';

const path = '/v1/me/mail-status';

/**
 * Says that the person's e-mail address gets no notifications, or else asks to verify it. `reason` replaces the general
 * request. It shows nothing to a guest, or if the address is verified and gets mail.
 */
export function EmailPrompt({ reason }: { reason?: string }) {
  const { notifications, security } = useTexts();
  const t = notifications.mail;
  const me = useMe();
  const [sent, setSent] = useState<SentCode>();
  const { data, isPending, refetch } = useQuery({
    queryKey: [path, me?.email],
    queryFn: () => bodyOf(api.GET(path)),
    enabled: !!me?.email,
  });
  const status = data?.status ?? 'open';
  if (!me?.email || isPending || (status === 'open' && me.verification.email_verified)) return null;
  const { email } = me;
  return (
    <div className="push-switch email-prompt">
      <Icon name={status === 'open' ? 'shield' : 'warning'} />
      <p aria-live="polite">{status === 'open' ? (reason ?? t.verify({ email })) : t[status]({ email })}</p>
      {sent ? (
        <CodeForm
          sent={sent}
          onBack={() => setSent(undefined)}
          onSubmit={async (entry) => {
            await verifyCode(entry);
            setSent(undefined);
            notify(t.verified);
          }}
        />
      ) : (
        <div className="buttons">
          {status === 'open' ? (
            <ActionButton action={() => requestCode({ purpose: 'verify_email' }).then(setSent)}>
              {security.verifyEmail}
            </ActionButton>
          ) : (
            <ActionButton action={() => bodyOf(api.DELETE(path)).then(() => refetch())}>{t.resume}</ActionButton>
          )}
          <Link to="/account/security">{t.change}</Link>
        </div>
      )}
    </div>
  );
}
