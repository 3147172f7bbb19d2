/** The fields of a category, after those that it inherits. */
import { useState } from 'react';
import { useNavigate } from 'react-router';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Badge } from '../badge';
import { ProblemAt, useDraft } from '../draft';
import { EntryLink } from '../entry_link';
import { ChoiceSetting } from '../fields';
import { limits } from '../limits';
import { OrderedList } from '../ordered_list';
import { Panel } from '../owner_page';
import type { CategoryField } from '../settings';
import { AddForm } from './add_form';
import { addressOf } from './address';
import { useCategory, useNameOf } from './editing';
import { reusableFields } from './shared_fields';
import { hasOptions, newField, type Step } from './tree';

const kinds = ['choice', 'choices', 'number', 'yes_no', 'text'] as const;

export function FieldList({ steps }: { steps: Step[] }) {
  const t = useOwnerTexts().editors.fields;
  const nameOf = useNameOf();
  const own = steps.at(-1)!;
  const { saved, edit } = useCategory(own.category.id);
  const applying = new Map(steps.flatMap(({ category }) => category.fields).map((field) => [field.id, field]));
  const inherited = steps
    .slice(0, -1)
    .flatMap((step) => step.category.fields.map((field) => ({ step, field })))
    .filter(({ field }) => !field.retired && applying.get(field.id) === field);
  const isFull = applying.size >= limits.fields;
  return (
    <Panel title={t.title} hint={t.hint}>
      {inherited.length > 0 && (
        <ul className="inherited-fields">
          {inherited.map(({ step, field }) => (
            <li key={field.id}>
              <Row step={step} field={field} isInherited />
            </li>
          ))}
        </ul>
      )}
      <OrderedList
        isCompact
        items={own.category.fields}
        nameOf={nameOf}
        canRemove={(field) => !saved?.fields.some(({ id }) => id === field.id)}
        onChange={(fields) => edit((next) => (next.fields = fields))}
      >
        {(field) => <Row step={own} field={field} />}
      </OrderedList>
      <ProblemAt pointer={`${own.pointer}/fields`} />
      {isFull ? <p className="quiet">{t.full({ max: limits.fields })}</p> : <NewField category={own.category.id} />}
      {!isFull && <SharedField category={own.category.id} />}
    </Panel>
  );
}

function Row({ step, field, isInherited }: { step: Step; field: CategoryField; isInherited?: boolean }) {
  const t = useOwnerTexts().editors;
  const nameOf = useNameOf();
  const { category, pointer } = step;
  const badges = (
    <>
      {isInherited && <Badge>{t.fields.inherited({ category: nameOf(category) })}</Badge>}
      {field.retired && <Badge>{t.retired}</Badge>}
    </>
  );
  return (
    <EntryLink
      to={addressOf(category.id, field.id)}
      pointer={`${pointer}/fields/${category.fields.indexOf(field)}`}
      name={nameOf(field)}
      badges={badges}
      details={[
        t.fields.kinds[field.kind] + (field.unit ? ` (${field.unit})` : ''),
        hasOptions(field) && t.options.count({ count: field.options.filter((one) => !one.retired).length }),
        ...(['required', 'filter', 'on_card'] as const).map((use) => field[use] && t.fields.uses[use]),
      ]}
    />
  );
}

function SharedField({ category }: { category: string }) {
  const t = useOwnerTexts();
  const nameOf = useNameOf();
  const { edit } = useCategory(category);
  const [chosen, setChosen] = useState('');
  const offered = reusableFields(category, useDraft().draft.categories).map(({ category: place, field }) => ({
    id: `${place.id} ${field.id}`,
    name: `${nameOf(field)} (${nameOf(place)})`,
    field,
  }));
  if (offered.length === 0) return null;
  const field = offered.find(({ id }) => id === chosen)?.field;
  return (
    <div className="add-form">
      <ChoiceSetting
        pointer="/new"
        label={t.editors.fields.reuse}
        value={field ? chosen : ''}
        choices={[{ id: '', name: t.owner.choose }, ...offered]}
        onChange={setChosen}
      />
      <Button aria-disabled={!field} onPress={() => field && edit((next) => next.fields.push(structuredClone(field)))}>
        {t.editors.fields.useHere}
      </Button>
    </div>
  );
}

function NewField({ category }: { category: string }) {
  const t = useOwnerTexts().editors.fields;
  const { draft, language } = useDraft();
  const { edit } = useCategory(category);
  const navigate = useNavigate();
  const [kind, setKind] = useState<CategoryField['kind']>('choice');
  function add(name: string) {
    const field = newField(name, language, kind, category, draft.categories);
    edit((next) => next.fields.push(field));
    navigate(addressOf(category, field.id));
  }
  return (
    <AddForm label={t.new} placeholder={t.examples[kind]} onAdd={add}>
      <ChoiceSetting
        pointer="/new"
        label={t.kind}
        value={kind}
        choices={kinds.map((id) => ({ id, name: t.kinds[id] }))}
        onChange={setKind}
      />
    </AddForm>
  );
}
