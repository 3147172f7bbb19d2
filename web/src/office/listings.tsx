/** All listings of the market, for staff. */
import { Link } from 'react-router';

import { categoryName } from '../catalog/category';
import { formatMoney } from '../texts/format';
import type { ToolTexts } from '../texts/keys';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment } from '../ui/access';
import { useHasRole } from '../ui/staff_roles';
import { type ListLayout, ListPage, PersonLink } from './list_page';
import type { ItemOf } from './list_queries';
import { Status, type Tone } from './table';

type Listing = ItemOf<'listings'>;

const tones: Partial<Record<Listing['status'], Tone>> = {
  published: 'good',
  pending_review: 'waiting',
  changes_requested: 'waiting',
  rejected: 'bad',
};
const publicStatuses: Listing['status'][] = ['published', 'paused', 'sold_out', 'closed'];

export function listingsLayout(t: ToolTexts, isModerator: boolean): ListLayout<'listings'> {
  const statuses: Record<string, string> = t.sell.statuses;
  const moderate = ({ id, title, status }: Listing) =>
    status !== 'draft' &&
    status !== 'removed' && (
      <Link className="list-action" to={`/staff/moderate/${id}`}>
        {t.lists.moderate} <span className="hidden">{title}</span>
      </Link>
    );
  return {
    list: 'listings',
    title: t.desks.nav.listings,
    keyOf: ({ id }) => id,
    columns: [
      {
        name: t.lists.listing,
        kind: 'main',
        cell: ({ id, title, status, created_at }) => (
          <>
            {publicStatuses.includes(status) && title ? (
              <Link to={`/listings/${id}`}>{title}</Link>
            ) : (
              title || t.lists.erased
            )}
            <small>{formatMoment(created_at)}</small>
          </>
        ),
      },
      { name: t.lists.status, cell: ({ status }) => <Status tone={tones[status]}>{statuses[status]}</Status> },
      { name: t.lists.seller, cell: ({ seller }) => <PersonLink person={seller} role={t.lists.seller} /> },
      { name: t.lists.category, cell: ({ category }) => categoryName(category) },
      { name: t.lists.price, kind: 'side', cell: ({ price }) => formatMoney(price) },
      ...(isModerator ? [{ name: t.lists.action, kind: 'number' as const, cell: moderate }] : []),
    ],
  };
}

export default function Listings() {
  const t = useToolTexts();
  const hasRole = useHasRole();
  return (
    <ListPage
      {...listingsLayout(t, hasRole('moderator'))}
      searchHint={t.lists.hints.listings}
      statuses={t.sell.statuses}
      marks={t.lists.marks.listings}
    />
  );
}
