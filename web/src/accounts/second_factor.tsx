/** Adds a second factor: a passkey, or an authenticator app with its recovery codes. */
import '../ui/sign_in.css';
import './second_factor.css';

import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { addPasskey, settingsQuery, useMethods } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { saveFile } from '../ui/save_file';

type Settings = components['schemas']['sign_in_settings_view'];
export const hasFactor = (settings: Settings) => settings.has_authenticator || settings.passkeys.length > 0;

/** The settings as they were when a step began. A reload after the enrolment would take the recovery codes away. */
export const firstSettingsQuery = (step: string) => ({
  ...settingsQuery,
  queryKey: ['sign-in before', step],
  staleTime: Infinity,
  gcTime: 0,
});

export function AddFactor({ onDone }: { onDone: () => void }) {
  const t = useTexts().security;
  const me = useMe()!;
  const { hasPasskeys } = useMethods();
  const [offer, setOffer] = useState<Offer>();
  function finish() {
    void queryClient.invalidateQueries(settingsQuery);
    onDone();
  }
  if (offer) return <AddApp offer={offer} onDone={finish} onBack={() => setOffer(undefined)} />;
  return (
    <div className="stacked">
      {hasPasskeys && (
        <>
          <p className="quiet">{t.passkeysHint}</p>
          <ActionButton kind="primary" action={() => addPasskey(me, t.factor.title).then(finish)}>
            {t.addPasskey}
          </ActionButton>
        </>
      )}
      <p className="quiet">{t.app.hint}</p>
      <ActionButton kind={hasPasskeys ? 'secondary' : 'primary'} action={() => requestOffer().then(setOffer)}>
        {t.app.add}
      </ActionButton>
    </div>
  );
}

/** Returns a new key for an app, with the dark squares of its QR code as an SVG path. */
export async function requestOffer() {
  const [offer, { encode }] = await Promise.all([
    bodyOf(api.POST('/v1/me/authenticator-key', { body: {} })),
    import('uqr'),
  ]);
  const { data, size } = encode(offer.uri, { border: 4 });
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return { ...offer, size, squares };
}
export type Offer = Awaited<ReturnType<typeof requestOffer>>;

export function AddApp({ offer, onDone, onBack }: { offer: Offer; onDone: () => void; onBack: () => void }) {
  const t = useTexts().security;
  const [codes, setCodes] = useState<string[]>();
  async function confirm({ code = '' }) {
    const body = { token: offer.token, code: code.trim() };
    setCodes((await bodyOf(api.POST('/v1/me/authenticator', { body }))).recovery_codes);
  }
  if (codes) return <RecoveryCodes codes={codes} onDone={onDone} />;
  return (
    <div className="stacked">
      <p>{t.app.scan}</p>
      <svg className="qr-code" viewBox={`0 0 ${offer.size} ${offer.size}`} role="img" aria-label={t.app.qrCode}>
        <path d={offer.squares} shapeRendering="crispEdges" />
      </svg>
      <p>
        <a href={offer.uri}>{t.app.open}</a>
      </p>
      <p>
        {t.app.key} <code className="typed-key">{offer.key.replace(/.{4}(?!$)/g, '$& ')}</code>
      </p>
      <Form submit={t.confirm} onSubmit={confirm} actions={<Button onPress={onBack}>{t.back}</Button>}>
        <Field name="code" label={t.code} autoComplete="one-time-code" inputMode="numeric" maxLength={16} isRequired />
      </Form>
    </div>
  );
}

function RecoveryCodes({ codes, onDone }: { codes: string[]; onDone: () => void }) {
  const t = useTexts().security.app;
  const save = () => saveFile('recovery-codes.txt', new Blob([codes.join('\n'), '\n'], { type: 'text/plain' }));
  return (
    <div className="stacked">
      <p role="status">{t.keepCodes}</p>
      <ul className="recovery-codes">
        {codes.map((code) => (
          <li key={code}>
            <code>{code}</code>
          </li>
        ))}
      </ul>
      <div className="buttons">
        <Button onPress={save}>{t.saveCodes}</Button>
        <Button kind="primary" onPress={onDone}>
          {t.codesKept}
        </Button>
      </div>
    </div>
  );
}
