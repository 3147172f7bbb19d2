/** The receipt for a visitor's notice, and later the decision on it. */
import './case.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { Page } from '../ui/page';
import { LoadByLink, useSecretLink } from './secret_link';

export default function OwnNotice() {
  const { notices: t, moderation, support } = useTexts();
  const { id, secret, request } = useSecretLink();
  const query = useQuery({
    queryKey: ['notices', id, secret],
    queryFn: () => bodyOf(api.GET('/v1/notices/{id}', request)),
    refetchInterval: 15_000,
    staleTime: 0,
  });
  return (
    <Page title={t.title} width="narrow">
      <LoadByLink query={query}>
        {({ outcome, is_mailed, email, kind, link, reason, explanation, received_at }) => (
          <div className="case-file">
            <div className="summary" role="status">
              <h2>{outcome ? t.outcomes[outcome] : t.received}</h2>
              {!outcome && <p>{is_mailed && email ? t.mailed({ email }) : t.keepLink}</p>}
              {outcome && <p>{t.thanks}</p>}
            </div>
            <p className="quiet">
              {link && outcome !== 'removed' ? <Link to={link}>{moderation.kinds[kind]}</Link> : moderation.kinds[kind]}{' '}
              · {moderation.policies[reason]} · {formatDate(received_at)}
            </p>
            <blockquote className="case-quote written">{explanation}</blockquote>
            {outcome === 'kept' && (
              <p>
                {t.redress} <Link to={`/support?from=/notices/${id}`}>{support.contact}</Link>
              </p>
            )}
          </div>
        )}
      </LoadByLink>
    </Page>
  );
}
