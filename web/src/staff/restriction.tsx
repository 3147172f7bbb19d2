/** The statement of reasons for one's own restriction, and the appeal. The link of its e-mail needs no session. */
import { useQuery } from '@tanstack/react-query';
import { Link, Navigate } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import { textOf, useTexts } from '../texts/language';
import { Page } from '../ui/page';
import { AppealForm } from './appeal_form';
import { StatementOfReasons } from './restriction_parts';
import { LoadByLink, useSecretLink } from './secret_link';

export default function OwnRestriction() {
  const { restrictions: t, support } = useTexts();
  const { id, secret, request } = useSecretLink();
  const path = { id };
  const hasSecret = secret !== '';
  const page = `/restrictions/${id}`;
  const needsSignIn = useMe() === null && !hasSecret;
  const query = useQuery({
    queryKey: ['restrictions', id, secret],
    queryFn: () =>
      hasSecret
        ? bodyOf(api.GET('/v1/visitor/restrictions/{id}', request))
        : bodyOf(api.GET('/v1/restrictions/{id}', { params: { path } })),
    enabled: !needsSignIn,
    refetchInterval: 15_000,
    staleTime: 0,
  });
  async function appeal(text: string) {
    if (hasSecret) await bodyOf(api.POST('/v1/visitor/restrictions/{id}/appeal', { ...request, body: { text } }));
    else await bodyOf(api.POST('/v1/restrictions/{id}/appeal', { params: { path }, body: { text } }));
    await reload('restrictions');
  }
  if (needsSignIn) return <Navigate to={`/sign-in?next=${encodeURIComponent(page)}`} replace />;
  return (
    <Page title={query.data ? t.measures[query.data.statement.measure] : t.title} width="narrow">
      <LoadByLink query={query}>
        {(shown) => (
          <div className="case-file">
            <p role="status">
              {t.title} · <strong>{textOf(t.statuses, shown.status)}</strong>
            </p>
            <StatementOfReasons shown={shown} />
            <AppealForm id={id} until={shown.appeal_until} onAppeal={appeal} />
            {shown.status !== 'reversed' && (
              <p className="quiet">
                {t.redress} <Link to={`/support?from=${page}`}>{support.contact}</Link>
              </p>
            )}
          </div>
        )}
      </LoadByLink>
    </Page>
  );
}
