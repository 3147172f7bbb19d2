/** Sends a file with the seller's choices: for a preview, or to start its import. */
import { api, bodyOf, keyed } from '../../api/client';
import type { paths } from '../../api/schema';

export const fileBytesMax = 1 << 20;

type Query = NonNullable<paths['/v1/imports']['post']['parameters']['query']>;

export interface ImportChoices extends Omit<Query, 'column'> {
  /** The meanings that the seller has chosen, by position from 0. An empty one ignores the column. */
  columns?: Record<number, string>;
}

function requestOf(file: File, { columns = {}, ...choices }: ImportChoices) {
  const column = Object.entries(columns).map(([position, meaning]) => `${Number(position) + 1}:${meaning}`);
  return {
    query: { ...choices, column },
    content: {
      // The server recognises a workbook by its content.
      headers: { 'Content-Type': /\.(ndjson|jsonl?)$/i.test(file.name) ? 'application/x-ndjson' : 'text/csv' },
      body: file as never, // the schema has only JSON bodies
      bodySerializer: (body: unknown) => body,
    },
  };
}

export function previewImport(file: File, choices: ImportChoices) {
  const { query, content } = requestOf(file, choices);
  return bodyOf(api.POST('/v1/imports/preview', { params: { query }, ...content }));
}

export function startImport(file: File, choices: ImportChoices) {
  const { query, content } = requestOf(file, choices);
  return bodyOf(api.POST('/v1/imports', { params: { header: keyed, query }, ...content }));
}
