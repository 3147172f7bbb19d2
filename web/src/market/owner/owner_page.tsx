/** The layout of the owner's pages. */
import { type ReactNode, useId } from 'react';

import { Page, PageHeading } from '../../ui/page';

interface OwnerPageProps {
  title: string;
  intro?: ReactNode;
  /** A second column that stays in view on wide screens, such as a preview. */
  aside?: ReactNode;
  children: ReactNode;
}

export function OwnerPage({ title, intro, aside, children }: OwnerPageProps) {
  return (
    <Page title={title} ownHeading>
      <div className="owner-heading">
        <PageHeading>{title}</PageHeading>
        {intro && <p>{intro}</p>}
      </div>
      <div className={`owner-columns ${aside ? 'two' : ''}`}>
        <div className="owner-column">{children}</div>
        {aside && <div className="owner-column owner-aside">{aside}</div>}
      </div>
    </Page>
  );
}

interface PanelProps {
  title?: string;
  hint?: ReactNode;
  /** Buttons beside the title. */
  actions?: ReactNode;
  children?: ReactNode;
}

export function Panel({ title, hint, actions, children }: PanelProps) {
  const id = useId();
  return (
    <section className="owner-panel" aria-labelledby={title && id}>
      {(title || hint || actions) && (
        <div className="owner-panel-top">
          <div>
            {title && <h2 id={id}>{title}</h2>}
            {hint && <p className="quiet">{hint}</p>}
          </div>
          {actions && <div className="buttons">{actions}</div>}
        </div>
      )}
      {children}
    </section>
  );
}
