/** Parts that the pages for API keys, people, approvals and the audit log share. */
import './access.css';

import { Link, useSearchParams } from 'react-router';

import { formatDate } from '../texts/format';
import type { Choice } from './forms/select';

export const formatMoment = (time: string) => formatDate(time, { dateStyle: 'medium', timeStyle: 'short' });
export const choicesOf = (names: Record<string, string>): Choice[] =>
  Object.entries(names).map(([id, name]) => ({ id, name }));

/** The id of each checked choice becomes a field of the `Form`. */
export function Checkboxes({ label, choices, checked = [] }: { label: string; choices: Choice[]; checked?: string[] }) {
  return (
    <fieldset className="field-group checkboxes">
      <legend>{label}</legend>
      {choices.map(({ id, name }) => (
        <label key={id}>
          <input type="checkbox" name={id} defaultChecked={checked.includes(id)} /> {name}
        </label>
      ))}
    </fieldset>
  );
}

/** Returns a choice that is kept in the address, by default the first, and the links that change it. */
export function useFilter<Id extends string>(parameter: string, names: Record<Id, string>) {
  const [search] = useSearchParams();
  const ids = Object.keys(names) as Id[];
  const chosen = ids.find((id) => id === search.get(parameter)) ?? ids[0]!;
  const links = (
    <div className="chips">
      {ids.map((id) => (
        <Link
          key={id}
          className="chip"
          to={`?${new URLSearchParams({ ...Object.fromEntries(search), [parameter]: id })}`}
          aria-current={id === chosen || undefined}
        >
          {names[id]}
        </Link>
      ))}
    </div>
  );
  return [chosen, links] as const;
}
