/** Shows web push messages and opens their page. It caches nothing and intercepts no request. */

self.addEventListener('install', () => self.skipWaiting());

self.addEventListener('push', (event) => {
  const { id, title, body, url } = event.data.json();
  // A repeated message has the same tag, so it replaces the first one silently.
  event.waitUntil(self.registration.showNotification(title, { body, tag: id, data: url }));
});

async function openPage(url) {
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return tabs.find((tab) => tab.url === url)?.focus() ?? self.clients.openWindow(url);
}

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data));
});
