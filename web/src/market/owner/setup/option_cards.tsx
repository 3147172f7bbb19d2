import { type ReactNode, useId } from 'react';

interface CardsProps<Id> {
  label: string;
  options: { id: Id; name: string; text: string; picture?: ReactNode }[];
  value: Id;
  onChange: (id: Id) => void;
}

/** Radio buttons that each have a name and an explanation. */
export function OptionCards<Id extends string>({ label, options, value, onChange }: CardsProps<Id>) {
  const group = useId();
  return (
    <div className="option-cards" role="radiogroup" aria-label={label}>
      {options.map(({ id, name, text, picture }) => (
        <label key={id}>
          {picture}
          <span className="row-text">
            <strong>{name}</strong> <span className="quiet">{text}</span>
          </span>
          <input type="radio" name={group} checked={id === value} onChange={() => onChange(id)} />
        </label>
      ))}
    </div>
  );
}
