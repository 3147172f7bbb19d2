/** Who has changed what in the settings, with a way back. */
import './history.css';

import { useState } from 'react';

import { api, bodyOf, Problem } from '../../../api/client';
import { formatDate } from '../../../texts/format';
import { currentLanguage, textOf } from '../../../texts/language';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { useAction } from '../../../ui/action';
import { ActionButton } from '../../../ui/action_button';
import { Button } from '../../../ui/button';
import { notify } from '../../../ui/notices';
import { ProblemNote } from '../../../ui/problem';
import { Rows, usePages } from '../../../ui/rows';
import { saveFile } from '../../../ui/save_file';
import { Confirmation } from '../confirmation';
import { stepsOf } from '../document';
import { useDraft } from '../draft';
import { OwnerIcon } from '../icons';
import { OwnerPage, Panel } from '../owner_page';
import { loadSettings, restoreSettings } from '../requests';
import { Changes } from './changes';

const loadPage = (cursor?: string) => bodyOf(api.GET('/v1/admin/market/revisions', { params: { query: { cursor } } }));
type Summary = Awaited<ReturnType<typeof loadPage>>['data'][number];

async function download() {
  const { document, number } = await loadSettings();
  saveFile(`market-${number}.json`, new Blob([JSON.stringify(document, null, 2), '\n'], { type: 'application/json' }));
}

export default function History() {
  const t = useOwnerTexts().owner;
  const query = usePages(['market revisions'], loadPage);
  const [wanted, setWanted] = useState<number>();
  const latest = query.data?.[0]?.revision ?? 0;
  return (
    <OwnerPage title={t.nav.history} intro={t.history.intro}>
      <Panel>
        <div className="revisions">
          <Rows query={query} none={t.history.none}>
            {(one) => (
              <Revision
                key={one.revision}
                {...one}
                isLatest={one.revision === latest}
                onRestore={() => setWanted(one.revision)}
              />
            )}
          </Rows>
        </div>
      </Panel>
      <Panel
        title={t.history.file}
        hint={t.history.fileHint}
        actions={
          <ActionButton action={download}>
            <OwnerIcon name="download" />
            {t.history.download}
          </ActionButton>
        }
      />
      {wanted !== undefined && (
        <Restore revision={wanted} latest={latest} onStale={query.refetch} onClose={() => setWanted(undefined)} />
      )}
    </OwnerPage>
  );
}

interface RevisionProps extends Summary {
  isLatest: boolean;
  onRestore: () => void;
}

function Revision({ revision, at, author, changed, restored, isLatest, onRestore }: RevisionProps) {
  const t = useOwnerTexts().owner;
  const [isOpen, setOpen] = useState(false);
  const person = author?.display_name ?? t.history.operator;
  const members = changed.map((pointer) => textOf(t.parts, stepsOf(pointer)[0] ?? '') ?? pointer);
  const parts = new Intl.ListFormat(currentLanguage()).format(new Set(members));
  return (
    <li className="revision" data-latest={isLatest || undefined}>
      <span className="revision-number" aria-hidden="true">
        {revision}
      </span>
      <div>
        <p className="revision-summary">
          {typeof restored === 'number'
            ? t.history.restored({ person, revision: restored })
            : parts
              ? t.history.changed({ person, parts })
              : t.history.saved({ person })}
        </p>
        <p className="quiet">
          {t.history.revision({ revision })} · {formatDate(at, { dateStyle: 'medium', timeStyle: 'short' })}
          {isLatest && ` · ${t.history.current}`}
        </p>
        {changed.length > 0 && (
          <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
            <summary>{t.history.details}</summary>
            {isOpen && <Changes revision={revision} />}
          </details>
        )}
      </div>
      {!isLatest && (
        <Button kind="plain" aria-label={t.history.restoreRevision({ revision })} onPress={onRestore}>
          {t.history.restore}
        </Button>
      )}
    </li>
  );
}

interface RestoreProps {
  revision: number;
  /** The latest revision that the list shows. A later one must not be replaced unseen. */
  latest: number;
  onStale: () => unknown;
  onClose: () => void;
}

function Restore({ revision, latest, onStale, onClose }: RestoreProps) {
  const t = useOwnerTexts().owner;
  const { changed, startFrom } = useDraft();
  const { run, isPending, error } = useAction(async () => {
    try {
      startFrom(await restoreSettings(revision, latest));
    } catch (refusal) {
      await onStale();
      throw refusal;
    }
    notify(t.save.done, { to: '/', text: t.viewShop });
  });
  const isOvertaken = error instanceof Problem && error.status === 412;
  return (
    <Confirmation
      title={t.history.restoreQuestion({ revision })}
      confirm={t.history.restore}
      isPending={isPending}
      onConfirm={run}
      onCancel={onClose}
    >
      <p>{t.history.restoreHint}</p>
      {changed.length > 0 && <p>{t.save.lost({ parts: changed.map((member) => t.parts[member]).join(', ') })}</p>}
      {isOvertaken ? <ProblemNote>{t.history.overtaken}</ProblemNote> : <ProblemNote error={error} />}
    </Confirmation>
  );
}
