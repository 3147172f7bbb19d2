/**
 * The live connection of this tab: one WebSocket for all channels. It opens when the first channel is needed,
 * and after an interruption it connects again and continues each channel from the last message received.
 */
import { useEffect, useRef, useSyncExternalStore } from 'react';

import { api, bodyOf } from './client';
import { actingSecret, hasSession, onSessionChange } from './session';

export interface LiveMessage {
  type: string;
  ch: string | null;
  seq: number | null;
  data: Record<string, unknown>;
}
interface Subscriber {
  receive: (message: LiveMessage) => void;
  /** Number of the last message that the page has. Channels without numbers leave it out. */
  lastSeq?: () => number;
}

const channels = new Map<string, Set<Subscriber>>();
const listeners = new Set<() => void>();
let socket: WebSocket | undefined;
let isReady = false; // the server has answered `hello`
let isConnecting = false;
let failures = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
let lastId = 0;

function setReady(ready: boolean) {
  isReady = ready;
  for (const listener of listeners) listener();
}

function send(type: string, ch?: string, data: object = {}) {
  socket?.send(JSON.stringify({ v: 1, id: String(++lastId), type, ch, data }));
}
/** Sends a message that may be lost: without a connection it is dropped. */
export function sendLive(type: string, channel: string | undefined, data: object) {
  if (isReady && channel) send(type, channel, data);
}
function sendSubscription(channel: string) {
  const [first] = channels.get(channel) ?? [];
  send('subscribe', channel, first?.lastSeq ? { after_seq: first.lastSeq() } : {});
}

function receive(text: string) {
  const message = JSON.parse(text) as LiveMessage;
  if (message.type === 'welcome') {
    failures = 0;
    setReady(true);
    for (const channel of channels.keys()) sendSubscription(channel);
  }
  deliver(message);
}
function deliver(message: LiveMessage) {
  for (const subscriber of channels.get(message.ch ?? '') ?? []) subscriber.receive(message);
}

async function connect() {
  if (socket || isConnecting || channels.size === 0 || !hasSession() || actingSecret()) return;
  clearTimeout(timer);
  isConnecting = true;
  try {
    const { ticket } = await bodyOf(api.POST('/v1/ws/tickets', { body: {} }));
    const opened = new WebSocket(
      `${location.origin.replace('http', 'ws')}/v1/ws?ticket=${ticket}`,
      'resalehub.v1.json',
    );
    socket = opened;
    opened.onopen = () => send('hello');
    opened.onmessage = (event) => receive(event.data);
    opened.onclose = () => {
      if (socket === opened) disconnect();
      reconnectLater();
    };
  } catch {
    reconnectLater();
  } finally {
    isConnecting = false;
  }
}
function disconnect() {
  socket?.close();
  socket = undefined;
  setReady(false);
}
/** All sockets of a node close at once, and each new one loads several lists. So they spread over seconds. */
function reconnectLater() {
  clearTimeout(timer);
  timer = setTimeout(connect, 300 + Math.random() * Math.min(4000 * 2 ** failures++, 20_000));
}

onSessionChange(() => void connect());
// A connection that lost its network does not notice it for a minute.
window.addEventListener('offline', disconnect);
window.addEventListener('online', () => {
  failures = 0;
  void connect();
});

/**
 * Calls `receive` for each message of the channel while the component is shown. The first one, also after an
 * interruption, is `subscribed`: load again then what may have changed meanwhile, unless the channel has numbers.
 */
export function useLive(channel: string | undefined, receive: Subscriber['receive'], lastSeq?: () => number) {
  const latest = useRef({ receive, lastSeq });
  useEffect(() => {
    latest.current = { receive, lastSeq };
  });
  const isNumbered = lastSeq !== undefined;
  useEffect(() => {
    if (!channel) return;
    const subscriber: Subscriber = {
      receive: (message) => latest.current.receive(message),
      lastSeq: isNumbered ? () => latest.current.lastSeq?.() ?? 0 : undefined,
    };
    const subscribers = channels.get(channel) ?? new Set();
    channels.set(channel, subscribers.add(subscriber));
    if (subscribers.size === 1 && isReady) sendSubscription(channel);
    void connect();
    return () => {
      subscribers.delete(subscriber);
      if (subscribers.size > 0) return;
      channels.delete(channel);
      if (channels.size === 0) disconnect();
      else if (isReady) send('unsubscribe', channel);
    };
  }, [channel, isNumbered]);
}

/** True while live messages arrive. */
export function useIsLive(): boolean {
  return useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => isReady,
  );
}
