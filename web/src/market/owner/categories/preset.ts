/** Puts a preset in the place of the saved categories without taking anything from their listings. */
import { type Category, type CategoryField, identifierFrom } from '../settings';
import { fieldsIn } from './tree';

/** Returns `wanted`, each merged with the saved entry of its id, followed by the other saved entries as retired ones. */
function replace<Entry extends { id: string; retired: boolean }>(
  saved: Entry[],
  wanted: Entry[],
  merge: (saved: Entry, wanted: Entry) => Entry,
): Entry[] {
  const merged = wanted.map((entry) => {
    const before = saved.find(({ id }) => id === entry.id);
    return before ? merge(before, entry) : entry;
  });
  const others = saved.filter((entry) => !wanted.some(({ id }) => id === entry.id));
  return [...merged, ...others.map((entry) => ({ ...entry, retired: true }))];
}

/** The names of the preset win, but those in other languages stay. */
const withNames = <Entry extends Pick<Category, 'names'>>(saved: Entry, wanted: Entry): Entry => ({
  ...wanted,
  names: { ...saved.names, ...wanted.names },
});

const mergeField = (saved: CategoryField, wanted: CategoryField): CategoryField => ({
  ...withNames(saved, wanted),
  options: replace(saved.options, wanted.options, withNames),
});

function mergeCategory(saved: Category, wanted: Category): Category {
  const movedDown = new Set(fieldsIn(wanted.children).map(({ id }) => id));
  const staying = saved.fields.filter(({ id }) => !movedDown.has(id));
  return {
    ...withNames(saved, wanted),
    picture: wanted.picture ?? saved.picture,
    way_to_sell: wanted.way_to_sell ?? saved.way_to_sell,
    fields: replace(staying, wanted.fields, mergeField),
    children: replace(saved.children, wanted.children, mergeCategory),
  };
}

/** A category must not repeat a field that it inherits. */
const withoutRepeats = (categories: Category[], inherited: string[] = []): Category[] =>
  categories.map((category) => {
    const fields = category.fields.filter(({ id }) => !inherited.includes(id));
    const children = withoutRepeats(category.children, [...inherited, ...fields.map(({ id }) => id)]);
    return { ...category, fields, children };
  });

/** Saved categories, fields and options that the preset lacks are retired. */
export function applyPreset(saved: Category[], preset: Category[]): Category[] {
  const wanted = structuredClone(preset);
  // An id has one kind in the whole market.
  const savedFields = fieldsIn(saved);
  for (const field of fieldsIn(wanted)) {
    const taken = savedFields.filter(({ kind }) => kind !== field.kind).map(({ id }) => id);
    if (taken.includes(field.id)) field.id = identifierFrom(field.id, taken);
  }
  return withoutRepeats(replace(saved, wanted, mergeCategory));
}
