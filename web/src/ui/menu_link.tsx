import { Link } from 'react-router';

import { Icon } from './icons';

/** An entry of a list with the class `menu`, which leads to the subpages of a page. */
export function MenuLink({ to, name }: { to: string; name: string }) {
  return (
    <li>
      <Link to={to}>
        {name}
        <Icon name="forward" />
      </Link>
    </li>
  );
}
