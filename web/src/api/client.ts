/** The typed client of our API, its problems, and requests that take effect once although they are repeated. */
import createClient from 'openapi-fetch';

import { currentTexts } from '../texts/language';
import { factorPrompt, proofPrompt, workPrompt } from './prompts';
import type { paths } from './schema';
import { fetchWithSession, hasProblem } from './session';

export interface FieldProblem {
  pointer: string;
  code: string;
  detail: string;
}

/** Recognises the refusal of a new password that is too easy to guess. */
export const isWeakPassword = ({ pointer, code }: FieldProblem) =>
  code === 'validation_failed' && ['/password', '/new_password'].includes(pointer);

/** A refusal by the API (RFC 9457), or a request that got no response: then `code` is `unreachable`. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    readonly detail = '',
    readonly errors: FieldProblem[] = [],
    readonly meta: Record<string, unknown> = {},
  ) {
    super(`${code}: ${detail}`);
  }
}

/** Pass as `params.header` to calls that need an idempotency key. `send` fills in the key. */
export const keyed = { 'Idempotency-Key': 'auto' };

const waitsMs = [300, 700, 1500, 3000, 5000];
const unanswered = new Set([408, 429, 500, 502, 503, 504]);

function randomKey(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

const keysInMemory = new Map<string, string>();
const memoryStorage = {
  getItem: (name: string) => keysInMemory.get(name),
  setItem: (name: string, key: string) => keysInMemory.set(name, key),
  removeItem: (name: string) => keysInMemory.delete(name),
};

/**
 * Sends a request with an idempotency key until there is a final response. The key stays in the session storage
 * until then, so the same request after a reload of the page continues the first one.
 */
async function sendKeyed(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname;
  const name = `key ${path} ${await request.clone().text()}`;
  // The name contains the body, and browsers write the session storage to disk: credentials stay in memory.
  const storage = path.startsWith('/v1/auth/') || name.includes('password":') ? memoryStorage : sessionStorage;
  const key = storage.getItem(name) ?? randomKey();
  storage.setItem(name, key);
  request.headers.set('Idempotency-Key', key);
  for (let attempt = 0; ; ++attempt) {
    const response = await fetchWithSession(request).catch(() => undefined);
    const isFinal =
      response && !unanswered.has(response.status) && !(await hasProblem(response, 'idempotency_in_progress'));
    // An earlier attempt with a proof of work may have succeeded, so that refusal keeps the key.
    if (isFinal && response.status !== 401 && !(await hasProblem(response, 'work_required'))) storage.removeItem(name);
    if (isFinal || response?.status === 429) return response;
    const wait = waitsMs[attempt];
    if (wait === undefined) {
      if (response) return response;
      throw new Problem(0, 'unreachable');
    }
    await new Promise((resolve) => setTimeout(resolve, wait));
  }
}

let clockOffsetMs = 0;
/** The time of the server, which decides when a reservation ends. The clock of this device may be wrong. */
export const serverNow = () => Date.now() + clockOffsetMs;

async function send(request: Request): Promise<Response> {
  if (request.headers.get('Idempotency-Key') === 'auto') return sendKeyed(request);
  try {
    const response = await fetchWithSession(request);
    const date = response.headers.get('Date');
    const offset = Date.parse(date ?? '') - Date.now();
    clockOffsetMs = Math.abs(offset) > 3000 ? offset : 0; // the header has whole seconds
    return response;
  } catch {
    throw new Problem(0, 'unreachable');
  }
}

async function sendWithProof(request: Request): Promise<Response> {
  let response = await send(request.clone());
  const solution = (await hasProblem(response, 'work_required')) && (await workPrompt.ask());
  if (solution) {
    request.headers.set('Altcha', solution);
    response = await send(request.clone());
  }
  if ((await hasProblem(response, 'proof_required')) && (await proofPrompt.ask()))
    response = await send(request.clone());
  return (await hasProblem(response, 'second_factor_required')) && (await factorPrompt.ask())
    ? send(request)
    : response;
}

export const api = createClient<paths>({ baseUrl: location.origin, fetch: sendWithProof });

// Searches wait for the latest change of a listing that this page has made.
let commitToken: string | null = null;
api.use({
  onRequest({ request, schemaPath }) {
    if (commitToken && ['/v1/search', '/v1/listings'].includes(schemaPath))
      request.headers.set('Min-Commit-Token', commitToken);
  },
  onResponse({ response, schemaPath }) {
    if (schemaPath.startsWith('/v1/listings')) commitToken = response.headers.get('Commit-Token') ?? commitToken;
  },
});

let refusal: string | undefined;
/** Describes the latest request that failed, for a message to support. */
export const lastRefusal = () => refusal;

/** A person whose account is deleted has an empty name in all responses. */
export function nameDeletedPeople(value: unknown) {
  if (typeof value !== 'object' || value === null) return;
  if ('display_name' in value && value.display_name === '') value.display_name = currentTexts().yourData.anonymous;
  Object.values(value).forEach(nameDeletedPeople);
}

/** Returns the body of a successful response. Throws a `Problem` for all others. */
export async function bodyOf<T>(call: Promise<{ data?: T; error?: unknown; response: Response }>): Promise<T> {
  const { data, error, response } = await call;
  nameDeletedPeople(data);
  if (response.ok) return data as T;
  const body = (typeof error === 'object' && error !== null ? error : {}) as Partial<Problem> & {
    retry_after_ms?: number;
  };
  const meta = { ...body.meta, retry_after_ms: body.retry_after_ms };
  refusal = `${new Date().toISOString()} ${new URL(response.url, location.origin).pathname}: ${body.code ?? response.status}`;
  throw new Problem(response.status, body.code ?? 'internal', body.detail, body.errors, meta);
}
