/** The one draft of the settings that all of the owner's pages edit, and the server's objections to it. */
import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import { useSearchParams } from 'react-router';

import { type FieldProblem, Problem } from '../../api/client';
import { currentLanguage } from '../../texts/language';
import { type OwnerTexts, useOwnerTexts } from '../../texts/owner_texts';
import { changedParts, isSame, isWithin, merge, valueAt } from './document';
import { loadSettings, type Revision, saveSettings } from './requests';
import type { Member, Settings } from './settings';

export interface SettingProblem {
  pointer: string;
  text: string;
}

/** Our own words for the common mistakes. The API's English details serve for the others. */
export function explain(t: OwnerTexts, document: Settings, { pointer, detail }: FieldProblem): SettingProblem {
  const value = valueAt(document, pointer);
  if (
    value === '' ||
    (value === null && pointer.startsWith('/duties/')) ||
    (isSame(value, {}) && !Array.isArray(value))
  )
    return { pointer, text: t.owner.problems.empty };
  if (pointer === '/colour' || pointer === '/accent_colour') return { pointer, text: t.owner.problems.colour };
  if (/^\/(footer_links|front_page)\/\d+\/link$/.test(pointer)) return { pointer, text: t.owner.problems.link };
  return { pointer, text: detail.charAt(0).toUpperCase() + detail.slice(1) };
}

interface State {
  latest: Revision;
  draft: Settings;
  /** Grows when the draft is replaced, so that the pages forget what was typed but is not in the draft. */
  generation: number;
  refusal?: { document: Settings; errors: FieldProblem[] };
  /** Present after somebody else has saved first: the members that both have changed. */
  contested?: Member[];
}

function useDraftState(first: Revision) {
  const t = useOwnerTexts();
  const [state, setState] = useState<State>({ latest: first, draft: first.document, generation: 0 });
  const [chosenLanguage, setLanguage] = useState(currentLanguage());
  const { latest, draft, refusal } = state;
  const changed = useMemo(() => changedParts(latest.document, draft), [latest, draft]);
  const codes = draft.languages.map(({ code }) => code);

  function change(edit: (next: Settings) => void) {
    setState((before) => {
      const next = structuredClone(before.draft);
      edit(next);
      return { ...before, draft: next };
    });
  }

  const startFrom = (revision: Revision) =>
    setState(({ generation }) => ({ latest: revision, draft: revision.document, generation: generation + 1 }));

  /** Moves the draft onto the revision that somebody else has saved. */
  async function catchUp() {
    const theirs = await loadSettings();
    setState((before) => {
      const { merged, contested } = merge(before.latest.document, before.draft, theirs.document);
      return { latest: theirs, draft: merged, contested, generation: before.generation + 1 };
    });
  }

  /** Returns false if the server has refused the draft; `problems` or `contested` then say why. */
  async function save(): Promise<boolean> {
    try {
      const saved = await saveSettings(draft, latest.number);
      // Keeps what was typed while the request was on its way.
      setState((now) => ({
        latest: saved,
        draft: merge(draft, now.draft, saved.document).merged,
        generation: now.generation,
      }));
      return true;
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      const { status, errors } = error;
      if (status === 412) await catchUp();
      else if (errors.length > 0) setState((now) => ({ ...now, refusal: { document: draft, errors } }));
      else throw error;
      return false;
    }
  }

  return {
    draft,
    saved: latest.document,
    revision: latest.number,
    generation: state.generation,
    changed,
    contested: state.contested,
    /** An objection goes away when the value that it concerns is changed. */
    problems: (refusal?.errors ?? [])
      .filter(({ pointer }) => isSame(valueAt(refusal?.document, pointer), valueAt(draft, pointer)))
      .map((error) => explain(t, draft, error)),
    /** The language that all translated fields show. */
    language: codes.includes(chosenLanguage) ? chosenLanguage : (codes[0] ?? 'en'),
    setLanguage,
    change,
    save,
    startFrom,
    discard: () => startFrom(latest),
  };
}

const Draft = createContext<ReturnType<typeof useDraftState> | null>(null);

/** Apart from the draft, because the first steps at /setup use the fields without one. */
export const Problems = createContext<SettingProblem[]>([]);

export function DraftProvider({ first, children }: { first: Revision; children: ReactNode }) {
  const value = useDraftState(first);
  return (
    <Draft value={value}>
      <Problems value={value.problems}>{children}</Problems>
    </Draft>
  );
}

export const useDraft = () => useContext(Draft)!;

/** Returns the first objection to the value at a JSON pointer, or to a part of it. */
export const useProblem = (pointer: string) => useContext(Problems).find((one) => isWithin(one.pointer, pointer))?.text;

/** Shows the objection to a list or an object as a whole. */
export function ProblemAt({ pointer }: { pointer: string }) {
  const problem = useContext(Problems).find((one) => one.pointer === pointer);
  return problem ? <p className="setting-problem">{problem.text}</p> : null;
}

/** The pointer of the objection whose link has opened this page. */
export const useWantedPointer = () => useSearchParams()[0].get('at') ?? undefined;
