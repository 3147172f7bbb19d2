import { Link } from 'react-router';

interface FilterChipsProps<Name> {
  label: string;
  names: Name[];
  current: Name;
  textOf: (name: Name) => string;
  addressOf: (name: Name) => string;
}

/** The links that choose a part of a list of orders or offers. */
export function FilterChips<Name extends string>({ label, names, current, textOf, addressOf }: FilterChipsProps<Name>) {
  return (
    <nav className="chips" aria-label={label}>
      {names.map((name) => (
        <Link key={name} className="chip" to={addressOf(name)} aria-current={name === current || undefined} replace>
          {textOf(name)}
        </Link>
      ))}
    </nav>
  );
}
