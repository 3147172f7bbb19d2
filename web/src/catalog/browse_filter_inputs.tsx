/** The inputs of the filter panel for prices and for the fields of a category. */
import { type CategoryField, translate } from '../market/storefront';
import { useTexts } from '../texts/language';
import { ChipChoices } from '../ui/forms/chip_choices';
import { Field } from '../ui/forms/form';
import { type Counts, FacetCount } from './browse_categories';
import { rangeCondition, rangeOf, typedBrandName, valuesOf } from './field_filters';
import { formatNumber, numberForField, parseNumber } from './fields';
import { useTypedText } from './typed_text';

/** With more different numbers than this, a field offers only its two limits. */
const numberChipsMax = 12;

interface LimitProps {
  label: string;
  value: string;
  onCommit: (typed: string) => void;
  /** Returns what is wrong with the text. A wrong text is not committed. */
  check?: (typed: string) => string | undefined;
}

/** One end of a range. It takes effect on Enter and when the focus leaves it. */
export function Limit({ label, value, onCommit, check }: LimitProps) {
  const [typed, setTyped] = useTypedText(value);
  const commit = () => typed !== value && !check?.(typed) && onCommit(typed);
  return (
    <Field
      label={label}
      inputMode="decimal"
      autoComplete="off"
      value={typed}
      validate={check}
      onChange={setTyped}
      onBlur={commit}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
    />
  );
}

interface FieldFilterProps {
  field: CategoryField;
  /** See field_filters.ts. */
  condition: string;
  /** The number of hits for each value, as if this field had no filter. Undefined while it is not known. */
  counts?: Counts;
  onChange: (condition: string) => void;
}

export const FieldFilter = (props: FieldFilterProps) =>
  props.field.kind === 'number' ? <NumberFilter {...props} /> : <ChoiceFilter {...props} />;

function ChoiceFilter({ field, condition, counts, onChange }: FieldFilterProps) {
  const t = useTexts();
  const chosen = valuesOf(condition);
  const all =
    field.kind === 'yes_no'
      ? [
          { id: 'true', name: t.fields.yes },
          { id: 'false', name: t.fields.no },
        ]
      : field.options.map(({ id, names }) => ({ id, name: translate(names) }));
  for (const id of [...new Set([...Object.keys(counts ?? {}), ...chosen])].sort()) {
    const name = typedBrandName(id);
    const other = all.findIndex((one) => one.id === 'other');
    if (name) all.splice(other, 0, { id, name });
  }
  const choices = all
    .filter(({ id }) => counts?.[id] || chosen.includes(id))
    .map(({ id, name }) => ({
      id,
      name: (
        <>
          {name}
          <FacetCount count={counts?.[id]} />
        </>
      ),
    }));
  if (choices.length === 0) return null;
  return (
    <ChipChoices
      label={translate(field.names)}
      choices={choices}
      value={chosen}
      onChange={(values) => onChange(values.join(','))}
    />
  );
}

function NumberFilter({ field, condition, counts = {}, onChange }: FieldFilterProps) {
  const t = useTexts();
  const range = rangeOf(condition);
  const numbers = Object.entries(counts)
    .map(([text, count]) => ({ number: Number(text), count }))
    .sort((one, other) => one.number - other.number);
  const limit = (end: 'min' | 'max') => (
    <Limit
      label={t.fields[end]}
      value={range[end] === undefined ? '' : numberForField(range[end])}
      check={(typed) => (typed.trim() && parseNumber(typed) === undefined ? t.fields.notANumber : undefined)}
      onCommit={(typed) => onChange(rangeCondition({ ...range, [end]: parseNumber(typed) }))}
    />
  );
  return (
    <fieldset className="field-group number-filter">
      <legend>
        {translate(field.names)}
        {field.unit && ` (${field.unit})`}
      </legend>
      <div className="range">
        {limit('min')}
        {limit('max')}
      </div>
      {numbers.length > 0 && numbers.length <= numberChipsMax && (
        <div className="buttons">
          {numbers.map(({ number, count }) => {
            const only = rangeCondition({ min: number, max: number });
            return (
              <button
                key={number}
                type="button"
                className="chip"
                aria-pressed={!!condition && number >= (range.min ?? number) && number <= (range.max ?? number)}
                onClick={() => onChange(condition === only ? '' : only)}
              >
                {formatNumber(number, field.unit)}
                <FacetCount count={count} />
              </button>
            );
          })}
        </div>
      )}
    </fieldset>
  );
}
