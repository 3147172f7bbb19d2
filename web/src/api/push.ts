/** Web push in this browser. The service worker is registered only when the person turns push on. */
import { api, bodyOf } from './client';

export type PushStatus = 'unsupported' | 'needsHomeScreen' | 'denied' | 'off' | 'on';

const isSupported = () => 'serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window;

async function currentSubscription() {
  return isSupported() ? (await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription() : undefined;
}

/** Returns the device of the signed-in person that has this subscription. */
async function deviceOf({ endpoint }: PushSubscription) {
  return (await bodyOf(api.GET('/v1/devices'))).data.find((device) => device.endpoint === endpoint);
}

async function addDevice(subscription: PushSubscription) {
  const keys = subscription.toJSON().keys as { p256dh: string; auth: string };
  await bodyOf(api.POST('/v1/devices', { body: { endpoint: subscription.endpoint, keys } }));
}

export async function pushStatus(): Promise<PushStatus> {
  // Safari on an iPhone or iPad has push only in a site that was opened from the home screen.
  const isInSafariTab = 'standalone' in navigator && !navigator.standalone && navigator.maxTouchPoints > 0;
  if (!isSupported()) return isInSafariTab ? 'needsHomeScreen' : 'unsupported';
  if (Notification.permission === 'denied') return 'denied';
  const subscription = await currentSubscription();
  return subscription && (await deviceOf(subscription)) ? 'on' : 'off';
}

/** Asks for the permission, so call it only when the person has pressed a button. */
export async function enablePush() {
  if ((await Notification.requestPermission()) !== 'granted') return;
  await disablePush(); // an existing subscription may belong to another person
  await navigator.serviceWorker.register('/service_worker.js');
  const { pushManager } = await navigator.serviceWorker.ready;
  const applicationServerKey = (await bodyOf(api.GET('/v1/devices'))).application_server_key;
  await addDevice(await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey }));
}

/** A device ends with the session that has added it, so the browser moves its device to its present session. */
export async function renewPush() {
  const subscription = await currentSubscription();
  if (subscription && (await deviceOf(subscription))) await addDevice(subscription);
}

export async function disablePush() {
  const subscription = await currentSubscription();
  if (!subscription) return;
  await subscription.unsubscribe();
  const device = await deviceOf(subscription);
  if (device) await bodyOf(api.DELETE('/v1/devices/{id}', { params: { path: { id: device.id } } }));
}
