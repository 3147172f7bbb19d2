/** The progress of an import or of a bulk change, and then its result with errors and notes. */
import './job_progress.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { listingQuery, queryClient } from '../../api/queries';
import type { ImportJob } from '../../api/types';
import { useToolTexts } from '../../texts/tool_texts';
import { Rows, usePages } from '../../ui/rows';
import { NoteText } from './note_text';

export function JobProgress({ started, offersDrafts }: { started: ImportJob; offersDrafts?: boolean }): ReactNode {
  const { imports: t, bulk } = useToolTexts();
  const { id, status, progress, skipped, notes, ignored_columns, action, unchanged } = useQuery({
    queryKey: ['job', started.id],
    queryFn: () => bodyOf(api.GET('/v1/jobs/{id}', { params: { path: { id: started.id } } })),
    initialData: started,
    refetchInterval: ({ state }) => state.data?.status === 'running' && 500,
  }).data;
  useEffect(() => void queryClient.invalidateQueries({ queryKey: ['my listings'] }), [status]);
  const { created, updated, failed } = progress;
  const running = action ? bulk.running : t.running;
  const result = action ? bulk.results[action]({ count: updated }) : t.result({ created, updated, failed });
  return (
    <div className="job-progress">
      {status === 'running' && (
        <progress aria-label={running} max={progress.total} value={created + updated + failed} />
      )}
      <p role="status">{status === 'running' ? running : result}</p>
      {action && failed > 0 && <p>{bulk.failed({ count: failed })}</p>}
      {!!unchanged && <p>{bulk.unchanged({ count: unchanged })}</p>}
      {skipped > 0 && <p>{t.skipped({ count: skipped })}</p>}
      {ignored_columns.length > 0 && (
        <p className="quiet">
          {t.ignored} {ignored_columns.join(', ')}
        </p>
      )}
      {status !== 'running' && failed > 0 && (
        <Disclosure summary={t.showErrors}>
          <LineErrors id={id} />
        </Disclosure>
      )}
      {status !== 'running' && notes > 0 && (
        <Disclosure summary={t.showNotes}>
          <LineNotes id={id} />
        </Disclosure>
      )}
      {status !== 'running' && offersDrafts && created > 0 && <DraftsLink />}
    </div>
  );
}

function DraftsLink(): ReactNode {
  const t = useToolTexts().imports;
  const count = useQuery({
    queryKey: ['my listings', 'drafts'],
    queryFn: () => bodyOf(api.GET('/v1/me/listings/count', { params: { query: { status: 'draft' } } })),
    staleTime: 0,
  }).data?.count;
  if (!count) return null;
  return (
    <Link className="button secondary" to="/sell?status=draft&select=all">
      {t.toDrafts({ count })}
    </Link>
  );
}

/** Mounts its children only while it is open, so that they load nothing before. */
function Disclosure({ summary, children }: { summary: string; children: ReactNode }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && children}
    </details>
  );
}

function LineNotes({ id }: { id: string }): ReactNode {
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

function LineErrors({ id }: { id: string }): ReactNode {
  const t = useToolTexts().imports;
  const query = usePages(['job', id, 'errors'], (cursor) =>
    bodyOf(api.GET('/v1/jobs/{id}/errors', { params: { path: { id }, query: { cursor } } })),
  );
  return (
    <Rows query={query}>
      {({ line, detail, listing_id }) => (
        <li key={line} className="row">
          {listing_id ? <FailedListing id={listing_id} /> : <strong>{t.line({ number: line })}</strong>}
          <span className="row-text" lang="en">
            {detail}
          </span>
        </li>
      )}
    </Rows>
  );
}

function FailedListing({ id }: { id: string }): ReactNode {
  const title = useQuery(listingQuery(id)).data?.title;
  return <Link to={`/sell/${id}`}>{title ?? '…'}</Link>;
}
