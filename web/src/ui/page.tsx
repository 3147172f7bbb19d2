/** The parts that all pages share: title, focus after navigation, and the states loading, failed and empty. */
import { createContext, type ReactNode, useContext, useEffect, useRef } from 'react';
import { Link } from 'react-router';

import { Problem } from '../api/client';
import { useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { Button } from './button';
import { Icon, type IconName } from './icons';
import { problemText } from './problem';

/** The tabs of a page and the link to its guide, which `WithGuide` provides. */
export const PageGuide = createContext<ReactNode>(null);

interface PageProps {
  title: string;
  /** Shown instead of `title` at the top of the page. */
  heading?: ReactNode;
  /** Set this if the page shows its heading itself, as `PageHeading`. */
  ownHeading?: boolean;
  /** Only screen readers get the heading. */
  hidesHeading?: boolean;
  /** Shown above the heading. */
  above?: ReactNode;
  width?: 'narrow' | 'medium' | 'wide';
  children: ReactNode;
}

export function Page({ title, heading, ownHeading, hidesHeading, above, width = 'wide', children }: PageProps) {
  const { name } = useStorefront();
  const guide = useContext(PageGuide);
  useEffect(() => {
    document.title = title === name ? title : `${title} · ${name}`;
  }, [title, name]);
  return (
    <main id="main" className={`page ${width}`}>
      {guide}
      {above}
      {!ownHeading && <PageHeading isHidden={hidesHeading}>{heading ?? title}</PageHeading>}
      {children}
    </main>
  );
}

/** A link to the page that this one belongs to, for `above`. */
export function BackLink({ to, name }: { to: string; name: string }) {
  return (
    <Link className="back-link" to={to}>
      <Icon name="back" />
      {name}
    </Link>
  );
}

let isFirstPage = true;

/** The heading gets the focus when the page changes, so that screen readers read it and Tab starts there. */
export function PageHeading({ isHidden, children }: { isHidden?: boolean; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!isFirstPage) heading.current?.focus({ preventScroll: true });
    isFirstPage = false;
  }, []);
  return (
    <h1 ref={heading} tabIndex={-1} className={isHidden ? 'hidden' : undefined}>
      {children}
    </h1>
  );
}

interface MessageProps {
  icon: IconName;
  title: string;
  text?: ReactNode;
  /** The title is the heading of the page. */
  isHeading?: boolean;
  children?: ReactNode;
}

/** A large quiet message with a way on: for empty lists, missing pages and failures. */
export function Message({ icon, title, text, isHeading, children }: MessageProps) {
  return (
    <div className="message">
      <Icon name={icon} />
      {isHeading ? <PageHeading>{title}</PageHeading> : <h2>{title}</h2>}
      {text && <p>{text}</p>}
      {children && <div className="buttons">{children}</div>}
    </div>
  );
}

export function Failure({ error, onRetry }: { error: Error; onRetry?: () => void }) {
  const t = useTexts();
  if (error instanceof Problem && error.status === 404) {
    return (
      <Message icon="warning" title={t.notFound.heading} text={t.notFound.text}>
        <Link className="button primary" to="/">
          {t.actions.browse}
        </Link>
      </Message>
    );
  }
  const isUnreachable = !(error instanceof Problem) || error.status === 0;
  return (
    <div role="alert">
      <Message icon={isUnreachable ? 'offline' : 'warning'} title={t.states.failed} text={problemText(t, error)}>
        {onRetry && <Button onPress={onRetry}>{t.states.tryAgain}</Button>}
      </Message>
    </div>
  );
}

/** Grey shapes in the place of what loads. `shape` is a class that gives them their size. */
export function Loading({ shape = 'row', count = 4 }: { shape?: 'row' | 'card' | 'block'; count?: number }) {
  const t = useTexts();
  return (
    <div className={`loading ${shape}s`} role="status" aria-label={t.states.loading}>
      {Array.from({ length: count }, (_, index) => (
        <div key={index} className={`ghost ${shape}`} />
      ))}
    </div>
  );
}

interface Loaded<T> {
  data: T | undefined;
  error: Error | null;
  refetch: () => unknown;
}
/** Shows what a query has loaded, or its present state. Data that is there already stays while it is loaded again. */
export function Load<T>({
  query,
  ghost,
  children,
}: {
  query: Loaded<T>;
  ghost?: ReactNode;
  children: (data: T) => ReactNode;
}) {
  if (query.data !== undefined) return children(query.data);
  if (query.error) return <Failure error={query.error} onRetry={() => void query.refetch()} />;
  return ghost ?? <Loading />;
}
