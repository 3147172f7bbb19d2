import type { ReactNode } from 'react';
import { Link } from 'react-router';

/** A link whose target the owner has written: a path of the shop, or an `https:` or `mailto:` address. */
export function OwnerLink({ to, ...props }: { to: string; className?: string; children: ReactNode }) {
  return to.startsWith('/') ? <Link to={to} {...props} /> : <a href={to} rel="noreferrer" {...props} />;
}
