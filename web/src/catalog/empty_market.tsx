import { Link } from 'react-router';

import { useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { Message } from '../ui/page';

/** Stands in for the listings of a market that has none. */
export function EmptyMarket() {
  const t = useTexts().emptyMarket;
  const isOwner = useMe()?.roles.includes('administrator');
  return (
    <Message icon="sell" title={t.title} text={isOwner ? t.ownerText : t.text}>
      {isOwner && (
        <Link className="button primary" to="/owner">
          {t.customise}
        </Link>
      )}
      <Link className={`button ${isOwner ? 'secondary' : 'primary'}`} to="/sell/new">
        {t.sell}
      </Link>
    </Message>
  );
}
