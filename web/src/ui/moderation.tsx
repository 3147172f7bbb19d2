/** Reporting, blocking, and the note on one's own hidden content. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import { findHeldWords } from '../api/text_checks';
import type { Case } from '../api/types';
import { textOf, useTexts } from '../texts/language';
import { useAction } from './action';
import { Button } from './button';
import { notify } from './notices';
import { ProblemNote } from './problem';

export const blocksQuery = { queryKey: ['blocks'], queryFn: () => bodyOf(api.GET('/v1/me/blocks')) };
export const caseQuery = (id: string) => ({
  queryKey: ['cases', id],
  queryFn: () => bodyOf(api.GET('/v1/cases/{id}', { params: { path: { id } } })),
  staleTime: 0,
});

export function ReportButton({ target, item = 0, label }: { target: string; item?: number; label?: string }) {
  const t = useTexts();
  return (
    <Link className="report-link" to={`/report/${target}/${item}`}>
      {label ?? t.moderation.report}
    </Link>
  );
}

export function ModerateLink({ target }: { target: string }) {
  const t = useTexts();
  const roles = useMe()?.roles ?? [];
  if (!roles.includes('moderator') && !roles.includes('administrator')) return null;
  return (
    <>
      {' · '}
      <Link className="report-link" to={`/staff/moderate/${target}`}>
        {t.moderation.moderate}
      </Link>
    </>
  );
}

/** Says what a block does in this market. */
export function useBlockEffect() {
  return useTexts().moderation.blockStopsPurchases;
}

export function BlockButton({ id }: { id: string }) {
  const t = useTexts();
  const me = useMe();
  const { data: blocks, isPending } = useQuery({ ...blocksQuery, enabled: !!me });
  const isBlocked = blocks?.data.some((person) => person.id === id);
  const effect = useBlockEffect();
  const toggle = useAction(async () => {
    if (isBlocked) await bodyOf(api.DELETE('/v1/me/blocks/{id}', { params: { path: { id } } }));
    else await bodyOf(api.POST('/v1/me/blocks', { body: { user_id: id } }));
    if (!isBlocked) notify(effect);
    await reload('blocks');
  });
  if (isPending) return null; // a former member gets no list, but can still block
  return (
    <>
      <Button kind="plain" title={effect} onPress={() => toggle.run()} isPending={toggle.isPending}>
        {isBlocked ? t.moderation.unblock : t.moderation.block}
      </Button>
      <ProblemNote error={toggle.error} />
    </>
  );
}

export function ModerationNote({ status, to = '/cases' }: { status: Case['target']['content_status']; to?: string }) {
  const t = useTexts();
  if (status === 'approved') return null;
  return (
    <p className="moderation-note">
      {t.moderation.hidden[status]} <Link to={to}>{t.moderation.details}</Link>
    </p>
  );
}

/** The note for content that names its case. A hidden chat message has its text only there. */
export function CaseNote({ id, withText }: { id: string; withText?: boolean }) {
  const found = useQuery({ ...caseQuery(id), refetchInterval: 15_000 }).data;
  return (
    <>
      {withText && <p className="written">{found?.evidence.text}</p>}
      <ModerationNote status={found?.target.content_status ?? 'pending'} to={`/cases/${id}`} />
      {found && found.reasons.length > 0 && <HoldReasons held={found} />}
    </>
  );
}

/** Says which of the safeguards has held the content, and how its author can go on. */
function HoldReasons({ held: { id, version, reasons, evidence, target } }: { held: Case }) {
  const t = useTexts().moderation;
  const words = useQuery({
    queryKey: ['cases', id, 'words', version],
    queryFn: () => findHeldWords(evidence.text),
    enabled: reasons.includes('safeguards.newcomer_link'),
  }).data;
  return (
    <p className="moderation-note">
      {reasons.map((name) => textOf(t.holdReasons, name.replace('safeguards.', ''))).join(' ')}{' '}
      {words && t.heldWords({ words })} {target.kind === 'listing' ? t.correctListing : t.correctText}
    </p>
  );
}
