/** Imports listings from a file, shows the progress, errors and notes of imports, and exports listings. */
import '../ui/account.css';
import './sell_import.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';

import { api, bodyOf } from '../api/client';
import { queryClient } from '../api/queries';
import type { ImportJob } from '../api/types';
import { formatDate } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { BackLink, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';
import { saveFile } from '../ui/save_file';
import { ImportForm } from './imports/import_form';
import { NoteText } from './imports/note_text';

const formats = ['csv', 'csv_semicolon', 'ndjson'] as const;

/** Saves each part of the export as a file. */
async function download(format: (typeof formats)[number], cursor?: string, part = 1): Promise<void> {
  const separator = format === 'csv' ? 'comma' : 'semicolon';
  const call =
    format === 'ndjson'
      ? api.GET('/v1/exports/ndjson', { params: { query: { cursor } }, parseAs: 'blob' })
      : api.GET('/v1/exports/csv', { params: { query: { separator, cursor } }, parseAs: 'blob' });
  saveFile(`listings${part > 1 ? `-${part}` : ''}.${format === 'ndjson' ? format : 'csv'}`, await bodyOf(call));
  const next = (await call).response.headers.get('Link')?.match(/cursor=([\w-]+)/)?.[1];
  if (next) await download(format, next, part + 1);
}

export default function SellImport() {
  const { imports: t, nav } = useToolTexts();
  const jobs = usePages(['jobs'], (cursor) => bodyOf(api.GET('/v1/jobs', { params: { query: { cursor } } })));
  const save = useAction((format: (typeof formats)[number]) => download(format));

  return (
    <Page title={t.title} width="narrow" above={<BackLink to="/sell" name={nav.sell} />}>
      <ImportForm onStarted={jobs.refetch} />
      <section aria-labelledby="imports">
        <h2 id="imports">{t.history}</h2>
        <Rows query={jobs} none={t.none}>
          {(job) => <JobRow key={job.id} listed={job} />}
        </Rows>
      </section>
      <section aria-labelledby="export">
        <h2 id="export">{t.export}</h2>
        <div className="toolbar">
          {formats.map((one) => (
            <Button key={one} onPress={() => save.run(one)} isPending={save.isPending && save.input === one}>
              {t.formats[one]}
            </Button>
          ))}
        </div>
        <ProblemNote error={save.error} />
        <p className="quiet">{t.exportText}</p>
      </section>
    </Page>
  );
}

function JobRow({ listed }: { listed: ImportJob }) {
  const t = useToolTexts().imports;
  const { id, status, progress, skipped, notes, ignored_columns, created_at } = useQuery({
    queryKey: ['job', listed.id],
    queryFn: () => bodyOf(api.GET('/v1/jobs/{id}', { params: { path: { id: listed.id } } })),
    initialData: listed,
    refetchInterval: ({ state }) => state.data?.status === 'running' && 500,
  }).data;
  useEffect(() => void queryClient.invalidateQueries({ queryKey: ['my listings'] }), [status]);
  return (
    <li className="import-job">
      <strong>{formatDate(created_at, { dateStyle: 'medium', timeStyle: 'short' })}</strong>
      {status === 'running' && (
        <progress
          aria-label={t.running}
          max={progress.total}
          value={progress.created + progress.updated + progress.failed}
        />
      )}
      <p role="status">
        {status === 'running'
          ? t.running
          : t.result({ created: progress.created, updated: progress.updated, failed: progress.failed })}
      </p>
      {skipped > 0 && <p>{t.skipped({ count: skipped })}</p>}
      {ignored_columns.length > 0 && (
        <p className="quiet">
          {t.ignored} {ignored_columns.join(', ')}
        </p>
      )}
      {status !== 'running' && progress.failed > 0 && (
        <Disclosure summary={t.showErrors}>
          <LineErrors id={id} />
        </Disclosure>
      )}
      {status !== 'running' && notes > 0 && (
        <Disclosure summary={t.showNotes}>
          <LineNotes id={id} />
        </Disclosure>
      )}
    </li>
  );
}

/** Mounts its children only while it is open, so that they load nothing before. */
function Disclosure({ summary, children }: { summary: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && children}
    </details>
  );
}

function LineNotes({ id }: { id: string }) {
  const t = useToolTexts().imports;
  const query = usePages(['job', id, 'notes'], (cursor) =>
    bodyOf(api.GET('/v1/jobs/{id}/notes', { params: { path: { id }, query: { cursor } } })),
  );
  return (
    <Rows query={query}>
      {(note) => (
        <li key={`${note.line} ${note.detail}`} className="row">
          <strong>{t.line({ number: note.line })}</strong>
          <span className="row-text">
            <NoteText note={note} />
          </span>
        </li>
      )}
    </Rows>
  );
}

function LineErrors({ id }: { id: string }) {
  const t = useToolTexts().imports;
  const query = usePages(['job', id, 'errors'], (cursor) =>
    bodyOf(api.GET('/v1/jobs/{id}/errors', { params: { path: { id }, query: { cursor } } })),
  );
  return (
    <Rows query={query}>
      {({ line, detail }) => (
        <li key={line} className="row">
          <strong>{t.line({ number: line })}</strong>
          <span className="row-text" lang="en">
            {detail}
          </span>
        </li>
      )}
    </Rows>
  );
}
