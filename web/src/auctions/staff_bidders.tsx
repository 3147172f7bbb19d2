/** The people behind the bids of an auction, for staff. It shows nothing for a listing without bids. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { ActionButton } from '../ui/action_button';

export function StaffBidders({ id }: { id: string }) {
  const t = useToolTexts();
  const { data } = useQuery({
    queryKey: ['listing', id, 'bidders'],
    queryFn: () => bodyOf(api.GET('/v1/admin/listings/{id}/bidders', { params: { path: { id } } })),
    enabled: !!useStorefront().auctions,
    staleTime: 0,
  });
  if (!data?.data.length) return null;
  async function remove(user_id: string) {
    await bodyOf(api.DELETE('/v1/admin/listings/{id}/bidders/{user_id}', { params: { path: { id, user_id } } }));
    await reload('listing', id);
  }
  return (
    <section aria-label={t.bidders.title}>
      <h2>{t.bidders.title}</h2>
      <p className="quiet">{t.bidders.hint}</p>
      <ul className="rows">
        {data.data.map(({ bidder, person, maximum }) => (
          <li key={person.id} className="row">
            <span className="row-text">
              <Link to={`/staff/people/${person.id}`}>{person.display_name}</Link>
              <span className="quiet">
                {t.auctions.bidder({ number: bidder })} · {maximum ? formatMoney(maximum) : t.bidders.leads}
              </span>
            </span>
            <ActionButton action={() => remove(person.id)}>
              {t.bidders.remove} <span className="hidden">{person.display_name}</span>
            </ActionButton>
          </li>
        ))}
      </ul>
    </section>
  );
}
