/** Links to the legal pages, and the request for consent to their latest revisions. */
import './legal.css';

import { useQuery } from '@tanstack/react-query';
import { Fragment } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import type { LegalPage } from '../api/types';
import { useTexts } from '../texts/language';
import { useAction } from './action';
import { Button } from './button';
import { ProblemNote } from './problem';

export const legalPages = ['terms', 'privacy', 'imprint'] as const;

const staleTime = 3_600_000;
export const legalQuery = { queryKey: ['legal'], queryFn: () => bodyOf(api.GET('/v1/legal')), staleTime };

export const legalTextQuery = (name: string, revision?: number) => ({
  queryKey: ['legal', name, revision],
  queryFn: () => bodyOf(api.GET('/v1/legal/{name}', { params: { path: { name }, query: { revision } } })),
});

export const useRequiredPages = () => useQuery(legalQuery).data?.data.filter((one) => one.required_revision > 0) ?? [];

/** The consents of the signed-in person, oldest first. */
export function useConsents() {
  const me = useMe();
  const enabled = useRequiredPages().length > 0 && !!me;
  const queryFn = () => bodyOf(api.GET('/v1/me/consents'));
  return useQuery({ queryKey: ['consents'], queryFn, staleTime, enabled }).data?.data;
}

export async function giveConsent(pages: LegalPage[]) {
  for (const { page, revision } of pages) await bodyOf(api.POST('/v1/me/consents', { body: { page, revision } }));
  await queryClient.cancelQueries({ queryKey: ['consents'] });
  await queryClient.invalidateQueries({ queryKey: ['consents'] });
}

/** Links to exactly the revisions that `giveConsent` records. */
export function RevisionLinks({ pages, target }: { pages: LegalPage[]; target?: '_blank' }) {
  const t = useTexts().legal;
  return pages.map(({ page, revision }, index) => (
    <Fragment key={page}>
      {index > 0 && ', '}
      <Link to={`/legal/${page}?revision=${revision}`} target={target}>
        {t.pages[page]}
      </Link>
    </Fragment>
  ));
}

export function ConsentRequest() {
  const t = useTexts().legal;
  const given = useConsents();
  const open = useRequiredPages().filter(({ page, required_revision }) =>
    given?.every((one) => one.page !== page || one.revision < required_revision),
  );
  const accept = useAction(giveConsent);
  if (open.length === 0) return null;
  return (
    <aside className="consent-request" aria-label={t.consent}>
      <p>
        {t.pleaseAccept} <RevisionLinks pages={open} />
      </p>
      <Button kind="primary" onPress={() => accept.run(open)} isPending={accept.isPending}>
        {t.accept}
      </Button>
      <ProblemNote error={accept.error} />
    </aside>
  );
}
