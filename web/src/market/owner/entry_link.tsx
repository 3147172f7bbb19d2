/** Links between a list, such as the categories, and the pages of its entries. */
import './entry_link.css';

import { Fragment, type ReactNode } from 'react';
import { Link } from 'react-router';

import { useOwnerTexts } from '../../texts/owner_texts';
import { Badge } from './badge';
import { useProblem } from './draft';

interface EntryProps {
  to: string;
  /** The link is marked while the server objects to anything in the entry. */
  pointer: string;
  name: string;
  picture?: ReactNode;
  badges?: ReactNode;
  /** Those that are empty or false are left out. */
  details: (string | false)[];
}

export function EntryLink({ to, pointer, name, picture, badges, details }: EntryProps) {
  const t = useOwnerTexts().editors;
  const hasProblem = useProblem(pointer) !== undefined;
  return (
    <Link className="entry-link" to={to}>
      {picture}
      <div>
        <p className="entry-name">
          <strong>{name}</strong> {badges} {hasProblem && <Badge tone="problem">{t.hasMistake}</Badge>}
        </p>
        <p className="entry-details">{details.filter(Boolean).join(' · ')}</p>
      </div>
    </Link>
  );
}

/** The way back: the pages above the one whose name is `current`. For the `intro` of a page. */
export function Trail({ steps, current }: { steps: { to: string; name: string }[]; current: string }) {
  return (
    <span className="entry-trail">
      {steps.map(({ to, name }) => (
        <Fragment key={to}>
          <Link to={to}>{name}</Link>
          <span aria-hidden="true">›</span>
        </Fragment>
      ))}
      {current}
    </span>
  );
}
