import './badge.css';

import type { ReactNode } from 'react';

/** A word or two about the state of an entry of a list. */
export function Badge({ tone, children }: { tone?: 'action' | 'problem'; children: ReactNode }) {
  return (
    <span className="badge" data-tone={tone}>
      {children}
    </span>
  );
}
