/**
 * Keeps what a person has typed in this browser, until it is sent or they sign out. A draft belongs to one account. That
 * of a visitor stays in its tab, and passes to the account that signs in there. Support leaves none while it acts as
 * another person. A draft whose name begins with that of another one and a slash is a part of it.
 */
import { useEffect, useId, useSyncExternalStore } from 'react';

import { holdPage } from '../api/prompts';
import { queryClient, useMe } from '../api/queries';
import { actingSecret } from '../api/session';

const draftsMax = 200;
const lifetimeMs = 30 * 86_400_000;
const visitorPrefix = 'draft visitor ';
const fileCache = 'draft files';

interface Stored {
  at: number;
  value: unknown;
}

/** The values that this tab has read or written, so that it works with a full storage, too. */
const loaded = new Map<string, unknown>();
const listeners = new Set<() => void>();
const notifyListeners = () => listeners.forEach((listener) => listener());
function listen(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function ownPrefix() {
  const me = queryClient.getQueryData<{ id: string } | null>(['me']);
  return actingSecret() ? 'acting ' : me ? `draft ${me.id} ` : visitorPrefix;
}
function storageOf(key: string) {
  if (key.startsWith('draft ')) return key.startsWith(visitorPrefix) ? sessionStorage : localStorage;
}
function readStored(key: string): Stored | undefined {
  try {
    return JSON.parse(storageOf(key)?.getItem(key) ?? '');
  } catch {
    return undefined;
  }
}
const allKeys = (prefix: string) =>
  [...new Set([...loaded.keys(), ...Object.keys(localStorage), ...Object.keys(sessionStorage)])].filter((key) =>
    key.startsWith(prefix),
  );

function read(key: string) {
  if (!loaded.has(key)) loaded.set(key, readStored(key)?.value);
  return loaded.get(key);
}
function write(key: string, value: unknown) {
  loaded.set(key, value);
  try {
    if (value === undefined) storageOf(key)?.removeItem(key);
    else storageOf(key)?.setItem(key, JSON.stringify({ at: Date.now(), value }));
  } catch {
    // The storage is full. The draft lasts until the page is loaded again.
  }
}

function adoptVisitorDrafts(prefix: string) {
  for (const key of Object.keys(sessionStorage).filter((one) => one.startsWith(visitorPrefix))) {
    write(prefix + key.slice(visitorPrefix.length), read(key));
    write(key, undefined);
  }
}
/** The keys of a draft and of its parts. */
const keysOf = (name: string, prefix = ownPrefix()) => [prefix + name, ...allKeys(`${prefix}${name}/`)];

export const hasDraft = (name: string) =>
  [...keysOf(name), ...keysOf(name, visitorPrefix)].some((key) => read(key) !== undefined);

function discardKeys(keys: string[]) {
  for (const key of keys) write(key, undefined);
  notifyListeners();
  return dropUnnamedFiles();
}
export const discardDraft = (name: string) => void discardKeys(keysOf(name));
/** Call this before the session ends. */
export const discardOwnDrafts = () => discardKeys(allKeys(ownPrefix()));

/**
 * Like `useState`, for a value that JSON can hold. The third result discards the draft. Nothing is kept while the value
 * equals `initial`, which may change. Without a name, the value lasts as long as the component.
 */
export function useDraft<Value>(name: string | undefined, initial: Value) {
  const me = useMe();
  const unnamed = `unnamed ${useId()}`;
  const prefix = ownPrefix();
  const key = name === undefined ? unnamed : prefix + name;
  const kept = useSyncExternalStore(listen, () => {
    const typedAsVisitor = name === undefined ? undefined : read(visitorPrefix + name);
    return (typedAsVisitor ?? read(key)) as Value | undefined;
  });
  const isKept = kept !== undefined;
  useEffect(() => (isKept ? holdPage() : undefined), [isKept]);
  useEffect(() => () => void loaded.delete(unnamed), [unnamed]);
  useEffect(() => {
    if (me) adoptVisitorDrafts(prefix);
  }, [me, prefix]);

  function change(next: Value | ((before: Value) => Value)) {
    const before = read(key) as Value | undefined;
    const value = next instanceof Function ? next(before === undefined ? initial : before) : next;
    write(key, JSON.stringify(value) === JSON.stringify(initial) ? undefined : value);
    notifyListeners();
  }
  return [isKept ? kept : initial, change, () => void discardKeys([key])] as const;
}

/** Browsers have the cache only on secure origins, and may refuse it. A draft then has no files. */
const openFiles = async () => window.caches?.open(fileCache).catch(() => undefined);
const fileAddress = (id: string) => `/draft-files/${id}`;

/** Keeps a file for as long as a draft contains its id, which must be unique and fit into an address. */
export async function keepDraftFile(id: string, file: Blob) {
  if (actingSecret()) return;
  await (await openFiles())?.put(fileAddress(id), new Response(file)).catch(() => undefined);
}
export const readDraftFile = async (id: string) => (await (await openFiles())?.match(fileAddress(id)))?.blob();

async function dropUnnamedFiles() {
  const files = await openFiles();
  const requests = (await files?.keys()) ?? [];
  const drafts = allKeys('draft ').map((key) => localStorage.getItem(key));
  for (const request of requests) {
    const id = request.url.split('/').pop()!;
    if (!drafts.some((draft) => draft?.includes(id))) await files?.delete(request);
  }
}

function dropOldDrafts() {
  const old = allKeys('draft ')
    .map((key) => ({ key, at: readStored(key)?.at ?? 0 }))
    .sort((a, b) => b.at - a.at)
    .filter(({ at }, index) => index >= draftsMax || Date.now() - at > lifetimeMs);
  if (old.length > 0) void discardKeys(old.map(({ key }) => key));
}
dropOldDrafts();
