/** What the pages behind the secret link of an e-mail have in common. */
import type { ComponentProps } from 'react';
import { Link, useLocation, useParams } from 'react-router';

import { Problem } from '../api/client';
import { useTexts } from '../texts/language';
import { Load, Message } from '../ui/page';

/** The secret travels in a header, because proxies log the query. */
export const secretHeaders = (secret: string) => ({ 'Link-Secret': secret });

/** Returns the secret that the link has after `#`, and the options of a request for the page's entity. */
export function useSecretLink() {
  const { id = '' } = useParams();
  const secret = useLocation().hash.slice(1);
  return { id, secret, request: { params: { path: { id }, header: secretHeaders(secret) } } };
}

/** Like `Load`, but offers a way on if the link has expired. */
export function LoadByLink<T>(props: ComponentProps<typeof Load<T>>) {
  const t = useTexts().support;
  const { error } = props.query;
  if (!(error instanceof Problem && error.status === 410)) return <Load {...props} />;
  return (
    <Message icon="warning" title={t.linkExpired}>
      <Link className="button primary" to="/support">
        {t.contact}
      </Link>
    </Message>
  );
}
