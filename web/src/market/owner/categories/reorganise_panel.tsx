/** Moves or merges a saved category. Unlike other changes, these apply at once, because they move listings. */
import { useRef, useState } from 'react';
import { useNavigate } from 'react-router';

import { Problem } from '../../../api/client';
import { queryClient } from '../../../api/queries';
import { countListings, moveListings } from '../../../office/refiling';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { useAction } from '../../../ui/action';
import { Button } from '../../../ui/button';
import { Checkbox } from '../../../ui/forms/checkbox';
import { notify } from '../../../ui/notices';
import { ProblemNote } from '../../../ui/problem';
import { Confirmation } from '../confirmation';
import { useDraft } from '../draft';
import { categoryChoices } from '../fees/choices';
import { ChoiceSetting } from '../fields';
import { limits } from '../limits';
import { Panel } from '../owner_page';
import { Refusal } from '../refusal';
import { loadSettings, type Revision, saveSettings } from '../requests';
import type { Category } from '../settings';
import { addressOf } from './address';
import { useNameOf } from './editing';
import { countsQuery, countWithin, useListingCount } from './listing_counts';
import { deleteCategory, type Plan, planMerge, planMove, wayToSellIn } from './reorganise';
import { flatten, isWithinCategory } from './tree';

type Kind = 'move' | 'merge';

const depthOf = (id: string) => (id ? id.split('.').length : 0);

/** A saved revision reaches all nodes within this time. */
const spreadMs = 1000;

function useTargets(category: Category, kind: Kind) {
  const t = useOwnerTexts().editors.reorganise;
  const { categories } = useDraft().saved;
  const levelsBelow = Math.max(...flatten([category]).map(({ id }) => depthOf(id))) - depthOf(category.id);
  const room = limits.categoryDepth - levelsBelow;
  const others = categoryChoices(categories, null).filter(({ id }) => !isWithinCategory(id, category.id));
  if (kind === 'merge') return others.filter(({ id }) => depthOf(id) <= room);
  const parent = category.id.split('.').slice(0, -1).join('.');
  return [{ id: '', name: t.top }, ...others].filter(({ id }) => id !== parent && depthOf(id) < room);
}

export function ReorganisePanel({ category }: { category: Category }) {
  const t = useOwnerTexts().editors.reorganise;
  const hasChanges = useDraft().changed.length > 0;
  const count = useListingCount()(category.id);
  const targets = { move: useTargets(category, 'move'), merge: useTargets(category, 'merge') };
  const [kind, setKind] = useState<Kind>();
  return (
    <Panel
      title={t.title}
      hint={[count !== undefined && t.count({ count }), hasChanges && t.saveFirst].filter(Boolean).join(' ')}
    >
      <div className="buttons">
        {(['move', 'merge'] as const).map((one) => (
          <Button key={one} isDisabled={hasChanges || targets[one].length === 0} onPress={() => setKind(one)}>
            {t.actions[one]}
          </Button>
        ))}
      </div>
      {kind && <Question category={category} kind={kind} targets={targets[kind]} onClose={() => setKind(undefined)} />}
    </Panel>
  );
}

interface QuestionProps {
  category: Category;
  kind: Kind;
  targets: { id: string; name: string }[];
  onClose: () => void;
}

function Question({ category, kind, targets, onClose }: QuestionProps) {
  const { reorganise: t, categories } = useOwnerTexts().editors;
  const { saved } = useDraft();
  const count = useListingCount()(category.id);
  const [target, setTarget] = useState(targets[0]!.id);
  const [takesFields, setTakesFields] = useState(true);
  const plan =
    kind === 'move' ? planMove(saved, category.id, target) : planMerge(saved, category.id, target, takesFields);
  const way = wayToSellIn(plan.moves.get(category.id)!, plan.document.categories);
  const { run, isPending, error, moved, leave } = usePlan(category.id, plan);
  function cancel() {
    onClose();
    leave();
  }
  return (
    <Confirmation
      title={t.questions[kind]({ name: useNameOf()(category) })}
      confirm={t.actions[kind]}
      isPending={isPending}
      onConfirm={run}
      onCancel={cancel}
    >
      {moved === undefined && !isPending ? (
        <>
          <ChoiceSetting pointer="/new" label={t.targets[kind]} choices={targets} value={target} onChange={setTarget} />
          {kind === 'merge' && (
            <Checkbox checked={takesFields} onChange={(event) => setTakesFields(event.target.checked)}>
              {t.takeFields}
            </Checkbox>
          )}
          <p>
            {count !== undefined && t.count({ count })} {t.effects[kind]}
          </p>
          {way !== wayToSellIn(category.id, saved.categories) && (
            <ProblemNote>{t.otherWay({ way: categories.ways[way] })}</ProblemNote>
          )}
          <p className="quiet">{t.afterwards}</p>
        </>
      ) : (
        <p role="status">
          {t.moved({ count: moved ?? 0 })} {error ? t.interrupted : t.stay}
        </p>
      )}
      <Refusal error={error} document={plan.document} />
    </Confirmation>
  );
}

/** `run` saves the plan's document and moves the listings. After a failure it continues. */
function usePlan(id: string, { document, moves }: Plan) {
  const t = useOwnerTexts().editors.reorganise;
  const { revision, startFrom } = useDraft();
  const navigate = useNavigate();
  const stored = useRef<Revision>(undefined);
  const hasLeft = useRef(false);
  const [moved, setMoved] = useState<number>();

  /** A category with listings stays as a retired one, so that past orders keep its name. */
  async function store() {
    const next = structuredClone(document);
    if (countWithin(id, await countListings()) === 0) deleteCategory(next, id);
    return hasLeft.current ? undefined : saveSettings(next, revision);
  }
  const action = useAction(async () => {
    try {
      stored.current ??= await store();
    } catch (error) {
      if (!(error instanceof Problem && error.status === 412)) throw error;
      startFrom(await loadSettings());
      return notify(t.overtaken);
    }
    if (!stored.current) return;
    let total = moved ?? 0;
    setMoved(total);
    await new Promise((resolve) => setTimeout(resolve, spreadMs));
    const counts = await countListings();
    for (const [from, to] of moves)
      if (counts[from]) total += await moveListings(from, to, (count) => setMoved(total + count));
    void queryClient.invalidateQueries(countsQuery);
    notify(t.done({ count: total }));
    if (hasLeft.current) return;
    startFrom(stored.current);
    navigate(addressOf(moves.get(id)), { replace: true });
  });
  /** Listings that are being moved continue in the background, which must not disturb a new draft. */
  function leave() {
    hasLeft.current = true;
    if (stored.current) startFrom(stored.current);
  }
  return { ...action, moved, leave };
}
