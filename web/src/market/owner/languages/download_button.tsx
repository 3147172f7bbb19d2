import { queryClient } from '../../../api/queries';
import { useAction } from '../../../ui/action';
import { Button } from '../../../ui/button';
import { ProblemNote } from '../../../ui/problem';
import { saveFile } from '../../../ui/save_file';
import { useDraft } from '../draft';
import { OwnerIcon } from '../icons';
import { messagesQuery } from './queries';
import { writeTextFile } from './text_file';

/** Saves all texts of a language, with the changes of the draft. */
export function DownloadButton({ code, children }: { code: string; children: string }) {
  const own = useDraft().draft.languages.find((one) => one.code === code)?.texts;
  const download = useAction(async () => {
    const { builtIn } = await queryClient.fetchQuery(messagesQuery(code));
    saveFile(`${code}.json`, new Blob([writeTextFile({ ...builtIn, ...own })], { type: 'application/json' }));
  });
  return (
    <>
      <Button isPending={download.isPending} onPress={() => download.run(undefined)}>
        <OwnerIcon name="download" />
        {children}
      </Button>
      <ProblemNote error={download.error} />
    </>
  );
}
