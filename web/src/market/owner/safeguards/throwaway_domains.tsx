/** Loads and removes the list of throwaway mail domains. It is no part of the draft: a change applies at once. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf, Problem } from '../../../api/client';
import { reload } from '../../../api/queries';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { useAction } from '../../../ui/action';
import { Button } from '../../../ui/button';
import { ProblemNote } from '../../../ui/problem';
import { Setting } from '../fields';
import { Panel } from '../owner_page';

const path = '/v1/admin/throwaway-domains';
const key = 'throwaway domains';

async function replaceList(file: File | null) {
  const headers = { 'Content-Type': 'text/plain' };
  // The schema has only JSON bodies.
  if (file) await bodyOf(api.PUT(path, { headers, body: file as never, bodySerializer: () => file }));
  else await bodyOf(api.DELETE(path));
  await reload(key);
}

export function ThrowawayDomains() {
  const all = useOwnerTexts();
  const t = all.safeguards.domains;
  const list = useQuery({ queryKey: [key], queryFn: () => bodyOf(api.GET(path)) });
  const { run, isPending, error } = useAction(replaceList);
  const isBadFile = error instanceof Problem && [400, 413, 422].includes(error.status);
  const line = isBadFile && error.meta.line;
  const refusal = line ? all.owner.places.atLine({ line: String(line), text: t.refused }) : t.refused;
  function choose({ target }: React.ChangeEvent<HTMLInputElement>) {
    if (target.files?.[0]) run(target.files[0]);
    target.value = ''; // or the same file could not be chosen again
  }
  return (
    <Panel title={t.title} hint={t.hint}>
      <Setting pointer="/throwaway_domains" label={t.file} hint={t.fileHint}>
        {(control) => <input {...control} type="file" disabled={isPending} onChange={choose} />}
      </Setting>
      <p aria-live="polite">{list.data && t.count({ count: list.data.count })}</p>
      <ProblemNote error={error ?? list.error}>{isBadFile ? refusal : undefined}</ProblemNote>
      {!!list.data?.count && (
        <div className="buttons">
          <Button isPending={isPending} onPress={() => run(null)}>
            {t.remove}
          </Button>
        </div>
      )}
    </Panel>
  );
}
