/** The ways to sign in: one-time codes, passkeys and the OpenID Connect provider. */
import { useQuery } from '@tanstack/react-query';

import { storefront } from '../market/storefront';
import { api, bodyOf, Problem } from './client';
import { queryClient } from './queries';
import type { components } from './schema';
import { guestToken, startSession } from './session';

type Schemas = components['schemas'];
export type SentCode = Schemas['code_sent_view'];
export type CodeEntry = Schemas['code_entry_request'];

export const settingsQuery = { queryKey: ['sign-in'], queryFn: () => bodyOf(api.GET('/v1/me/sign-in')) };
export const methodsQuery = { queryKey: ['methods'], queryFn: () => bodyOf(api.GET('/v1/auth/methods')) };
export function useMethods() {
  const { data } = useQuery(methodsQuery);
  return { ...data, hasPasskeys: 'PublicKeyCredential' in window && data?.passkey_origin === location.origin };
}

/** The fields of every request that starts a session. */
export const sessionChoices = () => ({ cookie: true, guest_token: guestToken() });

export function enterSession({ user, expires_in }: { user: Schemas['user_view']; expires_in: number }) {
  startSession(user.id, expires_in);
  queryClient.setQueryData(['me'], user);
}

/** Returns an error handler that gives one problem code a more specific text. */
export const renameProblem = (from: string, to: string) => (error: Problem) => {
  throw error.code === from ? new Problem(error.status, to) : error;
};

export const requestCode = (body: Schemas['code_request_body_request']) => bodyOf(api.POST('/v1/auth/otp', { body }));

export async function verifyCode(body: CodeEntry) {
  const me = await bodyOf(api.POST('/v1/auth/otp/verify', { body })).catch(renameProblem('already_exists', 'taken'));
  queryClient.setQueryData(['me'], me);
  await queryClient.invalidateQueries(settingsQuery);
}

export async function signInWithCode(entry: CodeEntry) {
  enterSession(await bodyOf(api.POST('/v1/auth/login/code', { body: { ...entry, ...sessionChoices() } })));
}

const fromBase64Url = (text: string) =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));
const toBase64Url = (bytes: ArrayBuffer | null) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=/g, '');

async function askAuthenticator<Response>(call: Promise<Credential | null>) {
  const credential = (await call.catch(() => null)) as PublicKeyCredential | null;
  if (!credential) throw new Problem(0, 'passkey_failed');
  const fields = { credential_id: credential.id, client_data: toBase64Url(credential.response.clientDataJSON) };
  return { fields, response: credential.response as Response };
}

const algorithms = { ES256: -7, EdDSA: -8, RS256: -257 };

export async function addPasskey(me: Schemas['user_view'], name: string) {
  const { challenge, rp_id, exclude_credentials } = await bodyOf(api.POST('/v1/me/passkey-challenge', { body: {} }));
  const { fields, response } = await askAuthenticator<AuthenticatorAttestationResponse>(
    navigator.credentials.create({
      publicKey: {
        challenge: fromBase64Url(challenge),
        rp: { id: rp_id, name: storefront().name },
        user: { id: new TextEncoder().encode(me.id), name: me.email, displayName: me.display_name },
        pubKeyCredParams: Object.values(algorithms).map((alg) => ({ type: 'public-key', alg })),
        excludeCredentials: exclude_credentials.map((id) => ({ type: 'public-key', id: fromBase64Url(id) })),
        authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
      },
    }),
  );
  // Some password managers lack getPublicKey() and getAuthenticatorData().
  const body = { ...fields, name, attestation_object: toBase64Url(response.attestationObject) };
  await bodyOf(api.POST('/v1/me/passkeys', { body }));
}

async function signWithPasskey() {
  const { challenge, rp_id } = await bodyOf(api.POST('/v1/auth/passkey-challenge', { body: {} }));
  const { fields, response } = await askAuthenticator<AuthenticatorAssertionResponse>(
    navigator.credentials.get({
      publicKey: { challenge: fromBase64Url(challenge), rpId: rp_id, userVerification: 'required' },
    }),
  );
  const signed = {
    ...fields,
    authenticator_data: toBase64Url(response.authenticatorData),
    signature: toBase64Url(response.signature),
  };
  return { signed, user_handle: toBase64Url(response.userHandle) };
}

/** Proves the second factor in the present session. */
export async function proveWithPasskey() {
  const call = api.POST('/v1/auth/second-factor/passkey', { body: (await signWithPasskey()).signed });
  await bodyOf(call).catch(renameProblem('forbidden', 'passkey_failed'));
}

export async function signInWithPasskey() {
  const { signed, user_handle } = await signWithPasskey();
  const call = api.POST('/v1/auth/login/passkey', { body: { ...signed, ...sessionChoices(), user_handle } });
  enterSession(await bodyOf(call).catch(renameProblem('unauthenticated', 'passkey_failed')));
}

export interface ProviderVisit {
  next: string;
  invitation?: string;
  /** Links the provider to the current account instead of signing in. */
  links?: boolean;
}
const visitKey = 'session.provider_visit';

/** The general text of this problem is about the payment provider. */
export const blameProvider = renameProblem('provider_error', 'provider_failed');

/** The flow stays in this tab, so a response of the provider is of no use in another browser. */
export async function visitProvider(visit: ProviderVisit) {
  const { url, flow } = await bodyOf(api.POST('/v1/auth/oidc', { body: {} })).catch(blameProvider);
  sessionStorage.setItem(visitKey, JSON.stringify({ ...visit, flow }));
  location.assign(url);
}

export function takeProviderVisit(): (ProviderVisit & { flow: string }) | null {
  const stored = sessionStorage.getItem(visitKey);
  sessionStorage.removeItem(visitKey);
  return JSON.parse(stored ?? 'null');
}
