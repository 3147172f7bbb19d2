/** A link to a file that the server streams. The browser writes it to the disk as it arrives. */
import type { MouseEvent, ReactNode } from 'react';

import { api, bodyOf } from '../api/client';
import { currentLanguage, currentTexts } from '../texts/language';
import { notify } from '../ui/notices';
import { problemText } from '../ui/problem';

/** The separator that spreadsheets expect in the language of the page. */
export const csvSeparator = () => ((1.5).toLocaleString(currentLanguage()).includes(',') ? 'semicolon' : 'comma');

/** A download can neither renew an expired session nor ask for a proof, so a request of the client does that first. */
async function renewAndDownload(event: MouseEvent<HTMLAnchorElement>) {
  event.preventDefault();
  const link = document.createElement('a');
  link.href = event.currentTarget.href;
  link.download = '';
  try {
    if (link.pathname.startsWith('/v1/admin/')) await bodyOf(api.GET('/v1/admin/proof'));
    else await api.GET('/v1/me').catch(() => undefined);
    link.click();
  } catch (error) {
    notify(problemText(currentTexts(), error as Error));
  }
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
