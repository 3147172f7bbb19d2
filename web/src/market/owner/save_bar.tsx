/** The bar that saves or discards the draft. It appears with the first change. */
import { useIsMutating } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { useOwnerTexts } from '../../texts/owner_texts';
import { useAction } from '../../ui/action';
import { Button } from '../../ui/button';
import { notify } from '../../ui/notices';
import { ProblemNote } from '../../ui/problem';
import { NoticeWarning } from '../notice_period';
import { Confirmation } from './confirmation';
import { useDraft } from './draft';
import { ChangeList } from './history/changes';
import { uploadKey } from './picture_field';
import { describePlace, pageOf } from './places';

export function SaveBar() {
  const t = useOwnerTexts().owner;
  const { draft, saved, changed, contested, problems, save, discard } = useDraft();
  const [asksToDiscard, setAsksToDiscard] = useState(false);
  const isUploading = useIsMutating({ mutationKey: uploadKey }) > 0;
  const saving = useAction(save);
  if (changed.length === 0) return null;

  function announce(isSaved: boolean) {
    if (!isSaved) return;
    notify(t.save.done, { to: '/', text: t.viewShop });
    document.querySelector('h1')?.focus({ preventScroll: true }); // the bar goes, with the focused button
  }
  function confirmDiscard() {
    setAsksToDiscard(false);
    saving.reset();
    discard();
  }
  const names = (members: typeof changed) => members.map((member) => t.parts[member]).join(', ');
  return (
    <section className="save-bar" aria-label={t.save.unsaved}>
      <ProblemNote error={saving.error} />
      {contested && (
        <ProblemNote>
          {t.save.overtaken} {contested.length > 0 && t.save.contested({ parts: names(contested) })}
        </ProblemNote>
      )}
      {!!contested?.length && <ChangeList earlier={saved} later={draft} scrolls />}
      {problems.length > 0 && <ProblemList />}
      {changed.includes('fees') && <NoticeWarning />}
      <div className="save-row">
        <p>
          <strong>{t.save.unsaved}</strong> <span>{names(changed)}</span>
        </p>
        <Button kind="plain" onPress={() => setAsksToDiscard(true)}>
          {t.save.discard}
        </Button>
        <Button
          kind="primary"
          isPending={saving.isPending || isUploading}
          onPress={() => saving.run(undefined, { onSuccess: announce })}
        >
          {t.save.save}
        </Button>
      </div>
      {asksToDiscard && (
        <Confirmation
          title={t.save.discardQuestion}
          confirm={t.save.discard}
          onConfirm={confirmDiscard}
          onCancel={() => setAsksToDiscard(false)}
        >
          <p>{t.save.lost({ parts: names(changed) })}</p>
        </Confirmation>
      )}
    </section>
  );
}

function ProblemList() {
  const t = useOwnerTexts();
  const { draft, problems } = useDraft();
  return (
    <ProblemNote>
      <strong>{t.owner.save.refused({ count: problems.length })}</strong>
      <ul>
        {problems.map(({ pointer, text }, index) => {
          const page = pageOf(pointer);
          const place = describePlace(t, draft, pointer);
          return (
            <li key={index}>
              {page ? <Link to={`${page.path}?at=${encodeURIComponent(pointer)}`}>{place}</Link> : place}: {text}
            </li>
          );
        })}
      </ul>
    </ProblemNote>
  );
}
