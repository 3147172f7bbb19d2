/** One's e-mail address, phone, passkeys and other ways to sign in. */
import '../ui/account.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import type { components } from '../api/schema';
import {
  addPasskey,
  requestCode,
  type SentCode,
  settingsQuery,
  useMethods,
  verifyCode,
  visitProvider,
} from '../api/sign_in';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';
import { CodeForm } from '../ui/forms/code_form';
import { Field, Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { AddApp, type Offer, requestOffer } from './second_factor';
import { Verified } from './verified';

type Settings = components['schemas']['sign_in_settings_view'];

const reload = () =>
  Promise.all([queryClient.invalidateQueries(settingsQuery), queryClient.invalidateQueries({ queryKey: ['me'] })]);
const change = (call: Parameters<typeof bodyOf>[0]) => bodyOf(call).then(reload);

export default function Security() {
  const { security: t, nav } = useTexts();
  const query = useQuery(settingsQuery);
  return (
    <Page title={t.title} width="narrow" above={<BackLink to="/account" name={nav.account} />}>
      <Load query={query}>
        {(settings) => (
          <>
            <Email />
            <Phone {...settings} />
            <Passkeys {...settings} />
            <AuthenticatorApp {...settings} />
            <Section title={t.twoSteps} hint={settings.has_two_steps ? t.twoStepsOn : t.twoStepsOff}>
              <ActionButton
                action={() => change(api.PUT('/v1/me/two-steps', { body: { enabled: !settings.has_two_steps } }))}
              >
                {settings.has_two_steps ? t.turnOff : t.turnOn}
              </ActionButton>
            </Section>
            <Provider {...settings} />
          </>
        )}
      </Load>
    </Page>
  );
}

function Section({ title, hint, children }: { title: string; hint: string; children: ReactNode }) {
  return (
    <section className="stacked">
      <h2>{title}</h2>
      <p className="quiet">{hint}</p>
      {children}
    </section>
  );
}

/** Returns a function that requests a code, and the form for that code while it is awaited. */
function useVerification() {
  const t = useTexts();
  const [sent, setSent] = useState<SentCode>();
  const form = sent && (
    <CodeForm
      sent={sent}
      onBack={() => setSent(undefined)}
      onSubmit={async (entry) => {
        await verifyCode(entry);
        setSent(undefined);
        notify(t.account.saved);
      }}
    />
  );
  return { form, send: (body: Parameters<typeof requestCode>[0]) => requestCode(body).then(setSent) };
}

function Email() {
  const { security: t, account } = useTexts();
  const me = useMe()!;
  const { form, send } = useVerification();
  return (
    <Section title={account.email} hint={me.email}>
      {form ?? (
        <>
          {me.verification.email_verified ? (
            <Verified email_verified />
          ) : (
            <ActionButton kind="primary" action={() => send({ purpose: 'verify_email' })}>
              {t.verifyEmail}
            </ActionButton>
          )}
          <Form submit={t.changeEmail} isSecondary onSubmit={({ email }) => send({ purpose: 'change_email', email })}>
            <Field name="email" type="email" label={t.newEmail} hint={t.holdHint} autoComplete="email" isRequired />
          </Form>
        </>
      )}
    </Section>
  );
}

function Phone({ phone }: Settings) {
  const t = useTexts().security;
  const { form, send } = useVerification();
  return (
    <Section title={t.phone} hint={phone ?? t.noPhone}>
      <Verified phone_verified={!!phone} />
      {form ?? (
        <Form
          submit={t.sendBySms}
          isSecondary
          onSubmit={(values) => send({ purpose: 'change_phone', phone: values.phone?.replace(/[\s/-]/g, '') })}
          actions={
            phone && (
              <ActionButton kind="plain" action={() => change(api.DELETE('/v1/me/phone'))}>
                {t.removePhone}
              </ActionButton>
            )
          }
        >
          <Field name="phone" type="tel" label={t.newPhone} hint={t.phoneHint} autoComplete="tel" isRequired />
        </Form>
      )}
    </Section>
  );
}

function Passkeys({ passkeys }: Settings) {
  const { security: t, account, actions } = useTexts();
  const me = useMe()!;
  const { hasPasskeys, passkey_origin } = useMethods();
  return (
    <Section title={t.passkeys} hint={t.passkeysHint}>
      {passkeys.map(({ id, name, created_at, last_used_at }) => (
        <div key={id} className="row">
          <span className="row-text">
            <strong>{name}</strong>
            <span className="quiet">{account.lastUsed({ time: formatDate(last_used_at ?? created_at) })}</span>
          </span>
          <ActionButton
            kind="plain"
            aria-label={`${actions.remove}: ${name}`}
            action={() => change(api.DELETE('/v1/me/passkeys/{id}', { params: { path: { id } } }))}
          >
            {actions.remove}
          </ActionButton>
        </div>
      ))}
      {hasPasskeys ? (
        <Form submit={t.addPasskey} isSecondary resets onSubmit={({ name = '' }) => addPasskey(me, name).then(reload)}>
          <Field name="name" label={t.passkeyName} maxLength={80} autoComplete="off" isRequired />
        </Form>
      ) : (
        <p>
          {t.passkeysElsewhere} {passkey_origin && <a href={passkey_origin + location.pathname}>{passkey_origin}</a>}
        </p>
      )}
    </Section>
  );
}

/** Only staff are ever asked for its codes. */
function AuthenticatorApp({ has_authenticator, recovery_codes_left }: Settings) {
  const t = useTexts().security.app;
  const isStaff = useMe()!.roles.length > 0;
  const [offer, setOffer] = useState<Offer>();
  const close = () => void reload().then(() => setOffer(undefined));
  if (!isStaff && !has_authenticator) return null;
  return (
    <Section title={t.title} hint={has_authenticator ? t.codesLeft({ count: recovery_codes_left }) : t.hint}>
      {offer ? (
        <AddApp offer={offer} onDone={close} onBack={close} />
      ) : (
        <div className="buttons">
          <ActionButton action={() => requestOffer().then(setOffer)}>
            {has_authenticator ? t.replace : t.add}
          </ActionButton>
          {has_authenticator && (
            <ActionButton kind="plain" action={() => change(api.DELETE('/v1/me/authenticator'))}>
              {t.remove}
            </ActionButton>
          )}
        </div>
      )}
    </Section>
  );
}

function Provider({ has_provider, has_password }: Settings) {
  const t = useTexts().security;
  const name = useMethods().provider_name;
  if (!name) return null;
  return (
    <Section title={name} hint={has_provider ? t.linked({ name }) : t.notLinked({ name })}>
      {!has_provider ? (
        <ActionButton action={() => visitProvider({ next: location.pathname, links: true })}>{t.link}</ActionButton>
      ) : has_password ? (
        <ActionButton action={() => change(api.DELETE('/v1/me/oidc'))}>{t.unlink}</ActionButton>
      ) : (
        <Link to="/sign-in/reset">{t.usePassword}</Link>
      )}
    </Section>
  );
}
