/** One field of a category, beside the input that sellers get for it. */
import { useState } from 'react';
import { Link } from 'react-router';

import { CategoryFields } from '../../../catalog/listing_form_fields';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Checkbox } from '../../../ui/forms/checkbox';
import { ProblemAt, useDraft } from '../draft';
import { Trail } from '../entry_link';
import { TextSetting } from '../fields';
import { limits } from '../limits';
import { NumberSetting } from '../number_setting';
import { OwnerPage, Panel } from '../owner_page';
import type { CategoryField } from '../settings';
import { TranslatedField } from '../translated_field';
import { addressOf } from './address';
import { useCategory, useNameOf, useTrail } from './editing';
import { OptionList } from './option_list';
import { RetirePanel } from './retire_panel';
import { otherCopies, sharedPart } from './shared_fields';
import { findCategory, hasOptions, type Step } from './tree';

interface FieldProps {
  field: CategoryField;
  pointer: string;
  set: (members: Partial<CategoryField>) => void;
}

/** `index` is the place of the field among those of the last category of `steps`. */
export function FieldPage({ steps, index }: { steps: Step[]; index: number }) {
  const t = useOwnerTexts().editors;
  const nameOf = useNameOf();
  const { category, pointer: categoryPointer } = steps.at(-1)!;
  const { saved } = useCategory(category.id);
  const { draft, change } = useDraft();
  const [changesCopies, setChangesCopies] = useState(true);
  const field = category.fields[index]!;
  const savedField = saved?.fields.find(({ id }) => id === field.id);
  const pointer = `${categoryPointer}/fields/${index}`;
  const sharing = otherCopies(field, draft.categories).map((one) => nameOf(one.category));
  const set: FieldProps['set'] = (members) =>
    change((next) => {
      const own = findCategory(category.id, next.categories)!.fields[index]!;
      const copies = changesCopies ? otherCopies(own, next.categories) : [];
      Object.assign(own, members);
      for (const copy of copies) Object.assign(copy.field, structuredClone(sharedPart(own)));
    });
  const aside = (
    <>
      {!field.retired && <Preview field={field} />}
      {savedField && <RetirePanel kind="field" isRetired={field.retired} onChange={(retired) => set({ retired })} />}
    </>
  );
  return (
    <OwnerPage title={nameOf(field)} intro={<Trail steps={useTrail(steps)} current={nameOf(field)} />} aside={aside}>
      <Panel title={t.fields.kinds[field.kind]}>
        {sharing.length > 0 && (
          <Checkbox checked={changesCopies} onChange={({ target }) => setChangesCopies(target.checked)}>
            {t.fields.shared({ categories: sharing.join(', ') })}
          </Checkbox>
        )}
        <TranslatedField
          pointer={`${pointer}/names`}
          label={t.name}
          value={field.names}
          onChange={(names) => set({ names })}
        />
        {field.kind === 'number' && <UnitAndBounds field={field} pointer={pointer} set={set} />}
        <Uses field={field} pointer={pointer} set={set} />
        <ProblemAt pointer={`${pointer}/kind`} />
      </Panel>
      {hasOptions(field) && (
        <OptionList
          pointer={`${pointer}/options`}
          options={field.options}
          saved={savedField?.options ?? []}
          onChange={(options) => set({ options })}
        />
      )}
      <div className="buttons">
        <Link className="button secondary" to={addressOf(category.id)}>
          {t.fields.back({ category: nameOf(category) })}
        </Link>
      </div>
    </OwnerPage>
  );
}

function UnitAndBounds({ field, pointer, set }: FieldProps) {
  const t = useOwnerTexts().editors.fields;
  const { unit, min, max } = field;
  return (
    <div className="side-by-side">
      <TextSetting
        pointer={`${pointer}/unit`}
        label={t.unit}
        hint={t.unitHint}
        maxLength={limits.unitLength}
        value={unit ?? ''}
        onChange={(text) => set({ unit: text || null })}
      />
      <NumberSetting
        pointer={`${pointer}/min`}
        label={t.min}
        hint={t.boundHint}
        isSigned
        value={min}
        onChange={(value) => set({ min: value })}
      />
      <NumberSetting
        pointer={`${pointer}/max`}
        label={t.max}
        hint={t.boundHint}
        isSigned
        problem={min !== null && max !== null && max < min ? t.maxBelowMin : undefined}
        value={max}
        onChange={(value) => set({ max: value })}
      />
    </div>
  );
}

function Uses({ field, set }: FieldProps) {
  const t = useOwnerTexts().editors.fields;
  // A text has no filter: the words of a search find it.
  const uses = (['required', 'filter', 'on_card'] as const).filter((use) => use !== 'filter' || field.kind !== 'text');
  return uses.map((use) => (
    <Checkbox key={use} checked={field[use]} onChange={({ target }) => set({ [use]: target.checked })}>
      <strong>{t.uses[use]}</strong> <span className="use-hint">{t.useHints[use]}</span>
    </Checkbox>
  ));
}

function Preview({ field }: { field: CategoryField }) {
  const t = useOwnerTexts().editors;
  const [entry, setEntry] = useState<string[]>([]);
  const options = field.options.filter((one) => !one.retired);
  const names = Object.keys(field.names).length > 0 ? field.names : { en: t.unnamed };
  return (
    <Panel title={t.fields.preview} hint={t.fields.previewHint}>
      <CategoryFields inputs={[{ field: { ...field, names, options }, stored: [], entry, onChange: setEntry }]} />
    </Panel>
  );
}
