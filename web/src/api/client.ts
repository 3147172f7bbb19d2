/** The typed client of our API, its problems, and requests that take effect once although they are repeated. */
import createClient from 'openapi-fetch';

import { currentTexts } from '../texts/language';
import { fetchWhenAdmitted, pause, spread } from './busy';
import { factorPrompt, proofPrompt, workPrompt } from './prompts';
import type { paths } from './schema';
import { hasProblem, randomKey } from './session';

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
  /** A request with an idempotency key may have taken effect. Only its repetition can tell. */
  isOutcomeUnknown = false;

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

const waitsMs = [200, 500, 1000, 2000, 3500];
const unanswered = new Set([408, 500, 502, 503, 504]);

const keysInMemory = new Map<string, string>();
const memoryStorage = {
  getItem: (name: string) => keysInMemory.get(name),
  setItem: (name: string, key: string) => keysInMemory.set(name, key),
  removeItem: (name: string) => keysInMemory.delete(name),
};

let refusal: string | undefined;
/** Describes the latest request that failed, for a message to support. */
export const lastRefusal = () => refusal;

type ProblemBody = Partial<Problem> & { retry_after_ms?: number };

function problemOf(response: Response, error: unknown): Problem {
  const body = (typeof error === 'object' && error !== null ? error : {}) as ProblemBody;
  const meta = { ...body.meta, retry_after_ms: body.retry_after_ms };
  refusal = `${new Date().toISOString()} ${new URL(response.url, location.origin).pathname}: ${body.code ?? response.status}`;
  return new Problem(response.status, body.code ?? 'internal', body.detail, body.errors, meta);
}

/**
 * `final`: the response holds for all attempts with this key. `refused`: this attempt had no effect, but the server
 * has not looked for an earlier one. `unknown`: this attempt may have had an effect.
 */
async function judgeAttempt(response?: Response): Promise<{ outcome: 'final' | 'refused' | 'unknown'; why?: Problem }> {
  if (!response) return { outcome: 'unknown', why: new Problem(0, 'unreachable') };
  if (response.ok || response.headers.has('Idempotent-Replayed')) return { outcome: 'final' };
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => undefined);
  const why = problemOf(response, body);
  // A limit with a reason is a rule of the market, which comes after the search for the key.
  const isLimited = why.status === 429 && !why.meta.reason;
  if (isLimited || why.status === 401 || ['overloaded', 'work_required'].includes(why.code))
    return { outcome: 'refused', why };
  return { outcome: unanswered.has(why.status) || why.code === 'idempotency_in_progress' ? 'unknown' : 'final', why };
}

/**
 * Sends a request with an idempotency key until there is a final response. The key stays in the session storage
 * while the outcome is unknown, so the same request after a reload of the page continues the first one.
 */
async function sendKeyed(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname;
  const name = `key ${path} ${await request.clone().text()}`;
  // The name contains the body, and browsers write the session storage to disk: credentials stay in memory.
  const storage = path.startsWith('/v1/auth/') || name.includes('password":') ? memoryStorage : sessionStorage;
  const earlierKey = storage.getItem(name);
  // A retry repeats the first If-Match, even if the page has read a newer version meanwhile.
  const stored = earlierKey ?? [randomKey(), request.headers.get('If-Match') ?? ''].join(' ').trim();
  storage.setItem(name, stored);
  const [key = '', version] = stored.split(' ');
  request.headers.set('Idempotency-Key', key);
  if (version) request.headers.set('If-Match', version);
  for (let attempt = 0; ; ++attempt) {
    const response = await fetchWhenAdmitted(request).catch(() => undefined);
    const { outcome, why } = await judgeAttempt(response);
    if (outcome === 'final' || (outcome === 'refused' && attempt === 0 && !earlierKey)) {
      storage.removeItem(name);
      return response!;
    }
    // The caller asks the person for a proof of work or a sign-in, and comes back with the same key.
    if (why!.status === 401 || why!.code === 'work_required') return response!;
    const waitMs = outcome === 'unknown' ? waitsMs[attempt] : undefined;
    if (waitMs === undefined) throw Object.assign(why!, { isOutcomeUnknown: true });
    await pause(spread(waitMs));
  }
}

let clockOffsetMs = 0;
/** The time of the server, which decides when a reservation ends. The clock of this device may be wrong. */
export const serverNow = () => Date.now() + clockOffsetMs;

async function send(request: Request): Promise<Response> {
  if (request.headers.get('Idempotency-Key') === 'auto') return sendKeyed(request);
  try {
    const response = await fetchWhenAdmitted(request);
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
  throw problemOf(response, error);
}
