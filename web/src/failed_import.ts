/**
 * After an upgrade, the server no longer has the scripts that an open tab asks for. Loading the page again gets those of
 * the new version, and drafts (ui/drafts.ts) outlast it. boot.ts imports this file, so it imports nothing.
 */
const reloadedKey = 'reloaded_at';
/** A second failure within this time is shown, so that a file that stays missing causes no loop. */
const pauseMs = 5 * 60_000;

/** Each browser has its own sentence for a script that it could not fetch, and no class of error for it. */
const isFailedImport = (error: unknown) =>
  error instanceof TypeError && /imported module|module script/.test(error.message);

/** Call this only for an error that has already ended the page: a form without a draft would lose its text. */
export async function reloadAfterFailedImport(error: unknown) {
  if (!isFailedImport(error)) return;
  try {
    // Without a server, the browser would replace the shop with its own error page.
    const { status } = await fetch(location.href, { method: 'HEAD', cache: 'no-store' });
    if (status >= 500 || Date.now() - Number(sessionStorage.getItem(reloadedKey)) < pauseMs) return;
    sessionStorage.setItem(reloadedKey, `${Date.now()}`);
    location.reload();
  } catch {
    // The network is down, or the storage cannot note the reload. The page keeps showing the failure.
  }
}
