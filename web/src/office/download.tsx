/** A link to a file that the server streams. The browser writes it to the disk as it arrives. */
import type { MouseEvent, ReactNode } from 'react';

import { api } from '../api/client';
import { currentLanguage } from '../texts/language';

/** The separator that spreadsheets expect in the language of the page. */
export const csvSeparator = () => ((1.5).toLocaleString(currentLanguage()).includes(',') ? 'semicolon' : 'comma');

/** A download cannot renew an expired session, so a request of the client does that first. */
async function renewAndDownload(event: MouseEvent<HTMLAnchorElement>) {
  event.preventDefault();
  const link = document.createElement('a');
  link.href = event.currentTarget.href;
  link.download = '';
  await api.GET('/v1/me').catch(() => undefined);
  link.click();
}

export function DownloadLink({ href, children }: { href: string; children: ReactNode }) {
  return (
    <a className="button secondary" href={href} download onClick={(event) => void renewAndDownload(event)}>
      <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d="M12 4v11m-4.5-4.5L12 15l4.5-4.5M5 19.5h14" />
      </svg>
      <span>{children}</span>
    </a>
  );
}
