/** Lets the seller say what the columns of a table mean, and what rows without a category or condition get. */
import { useState } from 'react';

import type { ImportPreview } from '../../api/types';
import { conditions } from '../../market/market';
import { fieldsOf, translate } from '../../market/storefront';
import { useTexts } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { type Choice, Select } from '../../ui/forms/select';
import { categoryChoices } from '../category';
import type { ImportChoices } from './requests';

const none = 'none';
const headerRowMax = 20;

interface ChoiceProps {
  choices: ImportChoices;
  onChange: (changes: ImportChoices) => void;
}

function fieldColumns(): Choice[] {
  const fields = categoryChoices().flatMap(({ id }) => fieldsOf(id));
  const names = new Map(fields.filter((one) => !one.retired).map((one) => [one.id, translate(one.names)]));
  return [...names].map(([id, name]) => ({ id: `field.${id}`, name }));
}

export function ColumnMapping({ preview, choices, onChange }: ChoiceProps & { preview: ImportPreview }) {
  const t = useToolTexts().imports;
  const { columns, missing_columns: missing } = preview;
  // Categories and conditions have defaults, so only the other two need a column.
  const [startsOpen] = useState(missing.includes('title') || missing.includes('price'));
  const meanings = [
    { id: none, name: t.unused },
    ...Object.entries(t.columns).map(([id, name]) => ({ id, name })),
    ...fieldColumns(),
  ];
  const meaningOf = (position: number) => choices.columns?.[position] ?? columns[position]?.used_as ?? '';

  /** Only pictures may come from several columns, so another column loses this meaning. */
  function choose(position: number, meaning: string) {
    const next = { ...choices.columns };
    for (const other of columns.keys()) if (meaning !== 'pictures' && meaningOf(other) === meaning) next[other] = '';
    onChange({ columns: { ...next, [position]: meaning === none ? '' : meaning } });
  }
  const headerRows = Array.from({ length: Math.max(headerRowMax, preview.header_row) + 1 }, (_, number) => ({
    id: `${number}`,
    name: number === 0 ? t.noHeader : t.line({ number }),
  }));
  return (
    <details className="import-mapping" open={startsOpen}>
      <summary>{t.mapping({ used: columns.filter((one) => one.used_as).length, count: columns.length })}</summary>
      <Select
        name="header_row"
        label={t.headerRow}
        choices={headerRows}
        value={`${choices.header_row ?? preview.header_row}`}
        onChange={(row) => onChange({ header_row: Number(row), columns: {} })}
      />
      <ul>
        {columns.map(
          ({ name, example }, position) =>
            example && (
              <li key={position}>
                <Select
                  name={`column ${position}`}
                  label={name || t.column({ number: position + 1 })}
                  choices={
                    meaningOf(position) === 'automatic'
                      ? [{ id: 'automatic', name: t.automatic }, ...meanings]
                      : meanings
                  }
                  value={meaningOf(position) || none}
                  onChange={(meaning) => meaning !== 'automatic' && choose(position, meaning)}
                />
                <p className="quiet import-hint">{example}</p>
              </li>
            ),
        )}
      </ul>
    </details>
  );
}

export function Defaults({ choices, onChange }: ChoiceProps) {
  const texts = useTexts();
  const t = useToolTexts().imports;
  const noDefault = { id: '(none)', name: t.noDefault };
  const unlessNone = (id: string) => (id === noDefault.id ? undefined : id);
  return (
    <div className="import-defaults">
      <Select
        name="category"
        label={t.defaultCategory}
        choices={[noDefault, ...categoryChoices()]}
        value={choices.category ?? noDefault.id}
        onChange={(id) => onChange({ category: unlessNone(id) })}
      />
      <Select
        name="condition"
        label={t.defaultCondition}
        choices={[noDefault, ...conditions.map((id) => ({ id, name: texts.conditions[id] }))]}
        value={choices.condition ?? noDefault.id}
        onChange={(id) => onChange({ condition: unlessNone(id) as ImportChoices['condition'] })}
      />
    </div>
  );
}
