import type { ImportNote } from '../../api/types';
import { useToolTexts } from '../../texts/tool_texts';

/** The kind of a note in the language of the page, and the API's English detail. */
export function NoteText({ note: { kind, detail } }: { note: ImportNote }) {
  const t = useToolTexts().imports;
  return (
    <span>
      {t.notes[kind]}
      {kind !== 'imported_before' && <span lang="en"> ({detail})</span>}
    </span>
  );
}
