/** Shows web push messages and opens their page. It caches nothing and intercepts no request. */

self.addEventListener('install', () => self.skipWaiting());

const iconWaitMs = 2000;

/** The owner can change the icon, so it comes from the manifest. A message must also be shown without it. */
async function findIcon() {
  try {
    const response = await fetch('/manifest.webmanifest', { signal: AbortSignal.timeout(iconWaitMs) });
    return (await response.json()).icons[0].src;
  } catch {
    return undefined;
  }
}

async function show({ id, title, body, url, image }) {
  // A repeated message has the same tag, so it replaces the first one silently.
  await self.registration.showNotification(title, { body, tag: id, data: url, icon: image ?? (await findIcon()) });
}

self.addEventListener('push', (event) => event.waitUntil(show(event.data.json())));

async function openPage(url) {
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return tabs.find((tab) => tab.url === url)?.focus() ?? self.clients.openWindow(url);
}

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data));
});
