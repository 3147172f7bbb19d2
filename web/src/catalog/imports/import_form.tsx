/** Takes a file, asks what the server cannot tell from it, and shows a preview before the import starts. */
import './import_form.css';

import { useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';

import { Problem } from '../../api/client';
import { useToolTexts } from '../../texts/tool_texts';
import { useAction } from '../../ui/action';
import { Button } from '../../ui/button';
import { Checkbox } from '../../ui/forms/checkbox';
import { Select } from '../../ui/forms/select';
import { ProblemNote } from '../../ui/problem';
import { categoryChoices } from '../category';
import { ColumnMapping, Defaults } from './column_mapping';
import { PreviewLines } from './preview_lines';
import { fileBytesMax, type ImportChoices, previewImport, startImport } from './requests';

const shopNames: Record<string, string> = { shopify: 'Shopify', woocommerce: 'WooCommerce', ebay: 'eBay' };

export function ImportForm({ onStarted }: { onStarted: () => Promise<unknown> }) {
  const t = useToolTexts().imports;
  const [chosen, setChosen] = useState<{ file?: File; number: number }>({ number: 0 });
  const [imports, setImports] = useState(0);
  const choose = (file?: File) => setChosen({ file, number: chosen.number + 1 });
  const { file } = chosen;
  async function finish() {
    await onStarted();
    choose(undefined);
    setImports(imports + 1);
  }
  return (
    <div className="form">
      <p className="quiet">{t.text}</p>
      {!file && <pre className="import-example">{t.example({ category: categoryChoices()[0]?.name ?? '' })}</pre>}
      <label className="field">
        <span className="react-aria-Label">{t.file}</span>
        <input
          key={imports}
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,.ndjson,.jsonl"
          // A browser reports no change if the same file is chosen again after it was corrected.
          onClick={({ currentTarget }) => {
            currentTarget.value = '';
            choose(undefined);
          }}
          onChange={({ target }) => choose(target.files?.[0])}
        />
      </label>
      {file && file.size > fileBytesMax && <ProblemNote>{t.tooLarge}</ProblemNote>}
      {file && file.size <= fileBytesMax && <FileSteps key={chosen.number} file={file} onStarted={finish} />}
    </div>
  );
}

/** Returns a list from the meta of a refusal with which the server asks a question. */
const listIn = (error: Error | null, name: string) =>
  error instanceof Problem ? (error.meta[name] as string[] | undefined) : undefined;

function FileSteps({ file, onStarted }: { file: File; onStarted: () => Promise<unknown> }) {
  const t = useToolTexts().imports;
  const fileKey = useId();
  // The first preview also finds out whether the file describes listings that exist.
  const [choices, setChoices] = useState<ImportChoices>({ mode: 'update' });
  const updatesKnown = choices.mode === 'update';
  const [known, setKnown] = useState(0);
  const change = (changes: ImportChoices) => setChoices({ ...choices, ...changes });
  const { data: latest, error } = useQuery({
    queryKey: ['import preview', fileKey, choices],
    queryFn: () => previewImport(file, choices),
    retry: false,
    staleTime: Infinity,
    gcTime: 0,
  });
  // The controls stay while another preview loads, and after a choice was refused.
  const [data, setData] = useState(latest);
  if (latest && latest !== data) setData(latest);
  const updates = latest?.updates;
  if (updates && updates.known !== known) {
    setKnown(updates.known);
    // Some sellers number each file from 1, and its rows then have other titles than their listings.
    if (updates.known > 1 && updates.changed.title === updates.known) change({ mode: 'add' });
  }
  const start = useAction(() => startImport(file, choices).then(onStarted));

  // A question stays after it was answered, so that the answer can be changed.
  const [question, setQuestion] = useState<Error | null>(null);
  const isQuestion = !!(listIn(error, 'encodings') ?? listIn(error, 'sheets'));
  if (isQuestion && !question) setQuestion(error);
  const encodings = listIn(question, 'encodings');
  const sheets = data?.sheets ?? listIn(question, 'sheets') ?? [];
  const shop = data && shopNames[data.origin];
  const hasWork = latest && latest.counts.publish + latest.counts.draft + latest.counts.update > 0;
  return (
    <>
      {encodings && (
        <div>
          <Select
            name="encoding"
            label={t.encoding}
            placeholder={t.choose}
            choices={encodings.map((id, at) => ({ id, name: listIn(question, 'samples')?.[at] ?? id }))}
            value={choices.encoding ?? null}
            onChange={(encoding) => change({ encoding: encoding as ImportChoices['encoding'] })}
          />
          <p className="quiet import-hint">{t.encodingHint}</p>
        </div>
      )}
      {sheets.length > 1 && (
        <Select
          name="sheet"
          label={t.sheet}
          placeholder={t.choose}
          choices={sheets.map((id) => ({ id, name: id }))}
          value={choices.sheet ?? data?.sheet ?? null}
          onChange={(sheet) => change({ sheet, header_row: undefined, columns: {} })}
        />
      )}
      {!data && !error && <p role="status">{t.reading}</p>}
      {!isQuestion && <Refusal error={error} />}
      {data && (
        <>
          {shop && <p>{t.recognised({ shop })}</p>}
          {data.origin !== 'ndjson' && (
            <>
              <ColumnMapping preview={data} choices={choices} onChange={change} />
              <Defaults choices={choices} onChange={change} />
            </>
          )}
          {known > 0 && (
            <Checkbox
              checked={updatesKnown}
              onChange={({ target }) =>
                change({ mode: target.checked ? 'update' : 'add', duplicates: undefined, quantities: undefined })
              }
            >
              {t.update({ count: known })}
            </Checkbox>
          )}
          {updatesKnown && !!data.updates?.with_sales && (
            <div>
              <Checkbox
                checked={choices.quantities === 'remaining'}
                onChange={({ target }) => change({ quantities: target.checked ? 'remaining' : undefined })}
              >
                {t.remaining}
              </Checkbox>
              <p className="quiet import-hint">{t.remainingHint({ count: data.updates.with_sales })}</p>
            </div>
          )}
          <Checkbox
            checked={choices.status === 'published'}
            onChange={({ target }) => change({ status: target.checked ? 'published' : undefined })}
          >
            {updatesKnown && known > 0 ? t.publishDrafts : t.publish}
          </Checkbox>
          {!updatesKnown && (data.counts.skip > 0 || choices.duplicates) && (
            <Checkbox
              checked={choices.duplicates === 'create'}
              onChange={({ target }) => change({ duplicates: target.checked ? 'create' : undefined })}
            >
              {t.duplicates}
            </Checkbox>
          )}
          <PreviewLines preview={data} isOutdated={!latest} />
          <Refusal error={start.error} />
          <div className="buttons">
            <Button kind="primary" onPress={() => start.run()} isDisabled={!hasWork} isPending={start.isPending}>
              {t.import}
            </Button>
          </div>
        </>
      )}
    </>
  );
}

/** The cause of a refused file is only in the API's English detail. */
function Refusal({ error }: { error: Error | null }) {
  const t = useToolTexts().imports;
  if (!(error instanceof Problem) || ![413, 422].includes(error.status)) return <ProblemNote error={error} />;
  return (
    <ProblemNote>
      {t.refused} <span lang="en">{error.detail}</span>
    </ProblemNote>
  );
}
