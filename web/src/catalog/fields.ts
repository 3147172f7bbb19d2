/** The values that listings have in the fields of their category: reading typed ones, and showing stored ones. */
import { type CategoryField, fieldsOf, translate } from '../market/storefront';
import { parseDecimal } from '../texts/format';
import { currentLanguage, currentTexts } from '../texts/language';

export type FieldValue = string | string[] | number | boolean;
export type FieldValues = Record<string, unknown>;

/** A stored value does not fit if the owner has given its field another kind since. */
export function fits(field: CategoryField, value: unknown): value is FieldValue {
  if (field.kind === 'choices') return Array.isArray(value);
  return typeof value === { choice: 'string', text: 'string', number: 'number', yes_no: 'boolean' }[field.kind];
}

/** Reads "54.5", "54,5" and, in English, "12,000". Returns undefined for anything but one number. */
export function parseNumber(typed: string): number | undefined {
  const text = typed.trim();
  const thousandths = parseDecimal(text.replace(/^[-−]/, ''), 3);
  if (thousandths === undefined || thousandths >= 1e13) return undefined;
  return (/^[-−]/.test(text) ? -thousandths : thousandths) / 1000;
}

export const numberForField = (value: number) => value.toLocaleString(currentLanguage(), { useGrouping: false });

export const formatNumber = (value: number, unit?: string | null) =>
  value.toLocaleString(currentLanguage(), { useGrouping: 'min2' }) + (unit ? `\u00a0${unit}` : '');

/** An option that the owner has deleted is shown by its id. */
export function optionName(field: CategoryField, id: string): string {
  const option = field.options.find((one) => one.id === id);
  return option ? translate(option.names) : id;
}

export function formatValue(field: CategoryField, value: FieldValue): string {
  if (typeof value === 'boolean') return currentTexts().fields[value ? 'yes' : 'no'];
  if (typeof value === 'number') return formatNumber(value, field.unit);
  if (field.kind === 'text') return `${value}`;
  return [value]
    .flat()
    .map((id) => optionName(field, id))
    .join(', ');
}

interface WithFields {
  category: string;
  fields?: FieldValues | null;
}

/** Returns the fields in which the listing has a value, in the owner's order. */
export const filledFields = ({ category, fields }: WithFields) =>
  fieldsOf(category).flatMap((field) => {
    const value = fields?.[field.id];
    return fits(field, value) ? [{ field, value }] : [];
  });

/** Returns the values for a card. A value that says nothing by itself comes with the name of its field. */
export const cardValues = (listing: WithFields): string[] =>
  filledFields(listing)
    .filter(({ field, value }) => field.on_card && value !== false)
    .map(({ field, value }) => {
      if (value === true) return translate(field.names);
      const text = formatValue(field, value);
      return field.kind === 'number' && !field.unit ? `${translate(field.names)} ${text}` : text;
    });
