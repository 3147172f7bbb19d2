/** Saved searches and followed sellers. With an id, as in the link of an alert, the page opens that search. */
import { useQuery } from '@tanstack/react-query';
import { Link, Navigate, useParams } from 'react-router';

import { addressOf } from './filters';
import type { SavedSearch } from '../api/types';
import { formatDate, formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { categoryName } from './category';
import { describeFilters } from './field_filters';
import { Icon } from '../ui/icons';
import { Load, Message, Page } from '../ui/page';
import { removeSearch, savedSearchesQuery, useWishChange, WishTabs } from '../ui/wishes';

const resultsOf = ({ criteria }: SavedSearch) =>
  criteria.seller_id ? `/people/${criteria.seller_id}` : addressOf(criteria);

export default function SavedSearches() {
  const t = useTexts();
  const { id } = useParams();
  const query = useQuery(savedSearchesQuery);
  const opened = query.data?.data.find((one) => one.id === id);
  if (opened) return <Navigate to={resultsOf(opened)} replace />;
  return (
    <Page title={t.wishes.searches} heading={t.wishes.title} width="medium">
      <WishTabs current="searches" />
      <Load query={query}>
        {({ data }) =>
          data.length === 0 ? (
            <Message icon="bell" title={t.wishes.noSearches} text={t.wishes.noSearchesText} />
          ) : (
            <ul className="rows">
              {data.map((one) => (
                <SearchRow key={one.id} search={one} />
              ))}
            </ul>
          )
        }
      </Load>
    </Page>
  );
}

function SearchRow({ search }: { search: SavedSearch }) {
  const t = useTexts();
  const { q, category, fields, condition, currency, price_min, price_max, radius_km } = search.criteria;
  const remove = useWishChange(`remove ${search.id}`, () => removeSearch(search.id));
  const parts = [
    search.followed?.display_name,
    q,
    category && categoryName(category),
    ...describeFilters(fields ?? [], category).map(({ text }) => text),
    condition && t.conditions[condition],
    currency && price_min !== null && `≥ ${formatMoney({ amount: price_min, currency }, 'short')}`,
    currency && price_max !== null && `≤ ${formatMoney({ amount: price_max, currency }, 'short')}`,
    radius_km && `${radius_km} km`,
  ];
  return (
    <li className="row">
      <Icon name={search.followed ? 'account' : 'filter'} />
      <div className="row-text">
        <Link to={resultsOf(search)}>
          <strong>{parts.filter(Boolean).join(' · ') || t.wishes.everything}</strong>
        </Link>
        <span className="quiet">{t.wishes.since({ date: formatDate(search.created_at) })}</span>
      </div>
      <Button kind="plain" {...remove}>
        {search.followed ? t.wishes.unfollow : t.actions.remove}
      </Button>
    </li>
  );
}
