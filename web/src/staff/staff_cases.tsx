/** The moderator's desk: one claimed case at a time. One key decides it and brings the next. */
import { useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { Link } from 'react-router-dom';

import { api, bodyOf, keyed, Problem } from '../api/client';
import type { Case, Policy } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { CaseFacts } from './case_parts';
import { Field } from '../ui/forms/form';
import { OneOf } from '../ui/next_step';
import { notify } from '../ui/notices';
import { Failure, Load, Message } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';

type Choice = Case['allowed_decisions'][number] | 'skip';
const keys: Record<Choice, string> = {
  approve: 'A',
  reject: 'R',
  remove: 'R',
  request_changes: 'C',
  warn: 'W',
  suspend: 'Shift+S',
  skip: 'J',
};

const isTaken = (error: unknown) => error instanceof Problem && error.status === 409;
const release = (id: string) => bodyOf(api.DELETE('/v1/admin/cases/{id}/claim', { params: { path: { id } } }));

/** Claims the most urgent case that was not skipped. Returns null if there is none. */
async function claimNext(skipped: Set<string>): Promise<Case | null> {
  const query = { status: 'available', limit: Math.min(skipped.size + 5, 100) } as const;
  for (const { id, allowed_decisions } of (await bodyOf(api.GET('/v1/admin/cases', { params: { query } }))).data) {
    if (skipped.has(id) || allowed_decisions.length === 0) continue;
    try {
      return await bodyOf(api.POST('/v1/admin/cases/{id}/claim', { params: { path: { id } }, body: {} }));
    } catch (error) {
      if (!isTaken(error)) throw error;
    }
  }
  return null;
}

export default function CaseDesk() {
  const t = useToolTexts().moderation;
  const [skipped] = useState(() => new Set<string>());
  // The shown case never changes by itself: a key must not decide a case that the moderator has not read.
  const query = useQuery({
    queryKey: ['claimed case'],
    queryFn: () => claimNext(skipped),
    staleTime: Infinity,
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data ? false : 2000),
  });
  return (
    <StaffPage title={t.queue}>
      {query.error ? (
        <Failure error={query.error} onRetry={() => void query.refetch()} />
      ) : (
        <Load query={query}>
          {(shown) =>
            shown ? (
              <ClaimedCase
                key={shown.id + shown.version}
                shown={shown}
                onSkip={() => skipped.add(shown.id)}
                onDone={query.refetch}
              />
            ) : (
              <Message icon="check" title={t.queueEmpty} />
            )
          }
        </Load>
      )}
    </StaffPage>
  );
}

function ClaimedCase({ shown, onSkip, onDone }: { shown: Case; onSkip: () => void; onDone: () => Promise<unknown> }) {
  const t = useToolTexts().moderation;
  const desk = useRef<HTMLElement>(null);
  const policies = Object.keys(t.policies) as Policy[];
  const [policy, setPolicy] = useState<Policy>(shown.ruling?.policy_ref ?? shown.reports.at(-1)?.reason ?? 'other');
  const [note, setNote] = useState('');
  const choices: Choice[] = [...shown.allowed_decisions, 'skip'];
  const names = shown.status === 'appealed' ? { ...t.choices, ...t.appealChoices } : t.choices;
  useEffect(() => desk.current?.focus({ preventScroll: true }), []);

  const choose = useAction(async (decision: Choice) => {
    try {
      if (decision === 'skip') await release(shown.id).then(onSkip);
      else {
        const body = {
          decision,
          policy_ref: decision === 'approve' ? undefined : policy,
          note: note.trim() || undefined,
        };
        await bodyOf(
          api.POST('/v1/admin/cases/{id}/decide', { params: { path: { id: shown.id }, header: keyed }, body }),
        );
      }
    } catch (error) {
      if (!isTaken(error)) throw error;
      notify(t.leaseLost);
    }
    await onDone();
  });

  function onKey(event: KeyboardEvent) {
    if (event.key === 'Escape') return desk.current?.focus();
    const isTyping = event.target instanceof HTMLTextAreaElement;
    if (isTyping || event.repeat || event.ctrlKey || event.metaKey || event.altKey || choose.isPending) return;
    const pressed = (event.shiftKey ? 'Shift+' : '') + event.key.toUpperCase();
    const choice = choices.find((one) => keys[one] === pressed);
    const numbered = policies[Number(event.key) - 1];
    if (choice) choose.run(choice);
    else if (numbered) setPolicy(numbered);
    else if (pressed === 'N') desk.current?.querySelector('textarea')?.focus();
    else return;
    event.preventDefault();
  }

  return (
    <article
      ref={desk}
      className="case-desk two-columns"
      tabIndex={-1}
      aria-label={t.kinds[shown.target.kind]}
      onKeyDownCapture={onKey}
    >
      <div className="case">
        <h2>
          <Link to={`/staff/people/${shown.author.id}`}>{shown.author.display_name || shown.author.id}</Link>
        </h2>
        <CaseFacts shown={shown} />
        {shown.evidence.picture_hash && (
          <p className="quiet">
            {t.pictureHash}: <code>{shown.evidence.picture_hash}</code>
          </p>
        )}
      </div>
      <div className="summary">
        <OneOf
          name="policy"
          label={t.reason}
          value={policy}
          onChange={(chosen) => setPolicy(chosen as Policy)}
          choices={Object.fromEntries(policies.map((one, index) => [one, `${index + 1} · ${t.policies[one]}`]))}
        />
        <Field label={t.note} hint={t.noteHint} rows={2} maxLength={1000} value={note} onChange={setNote} />
        <div className="buttons">
          {choices.map((one) => (
            <Button
              key={one}
              kind={one === 'approve' ? 'primary' : 'secondary'}
              isPending={choose.isPending}
              onPress={() => choose.run(one)}
            >
              {names[one]} <kbd>{keys[one]}</kbd>
            </Button>
          ))}
        </div>
        <ProblemNote error={choose.error} />
      </div>
    </article>
  );
}
