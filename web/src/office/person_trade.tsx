/** A person's balance and newest listings, sales and purchases, as far as the viewer's role may see them. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useStorefront } from '../market/storefront';
import { Credit } from '../money/credit';
import { Outlook } from '../money/outlook';
import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Load, Loading } from '../ui/page';
import { useHasRole } from '../ui/staff_roles';
import { useHasTrade } from './has_trade';
import type { ListLayout } from './list_page';
import { type ListName, useList } from './list_queries';
import { listingsLayout } from './listings';
import { ordersLayout } from './orders';
import { Table } from './table';

const shownMax = 5;

export function PersonTrade({ id, isSeller }: { id: string; isSeller: boolean }) {
  const t = useToolTexts();
  const hasRole = useHasRole();
  const seesMoney = useHasTrade() && hasRole('support');
  return (
    <>
      {isSeller && seesMoney && <Balance id={id} />}
      {seesMoney && <Credit personId={id} />}
      {isSeller && <Newest {...listingsLayout(t, hasRole('moderator'))} side="seller" id={id} />}
      {isSeller && seesMoney && <Newest {...ordersLayout(t)} title={t.lists.sales} side="seller" id={id} />}
      {seesMoney && <Newest {...ordersLayout(t)} title={t.lists.purchases} side="buyer" id={id} />}
    </>
  );
}

function Newest<Name extends ListName>(props: ListLayout<Name> & { side: 'seller' | 'buyer'; id: string }) {
  const { list, title, columns, keyOf, side, id } = props;
  const t = useToolTexts();
  const query = useList(list, { [side]: id }, shownMax);
  return (
    <section className="list-section" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {!!query.data?.length && (
          <Link to={`/staff/${list}?${side}=${id}`}>
            {t.lists.showAll} <span className="hidden">{title}</span>
          </Link>
        )}
      </header>
      <Load query={query} ghost={<Loading count={1} />}>
        {(items) =>
          items.length === 0 ? (
            <p className="quiet">{t.staff.nothing}</p>
          ) : (
            <Table
              label={title}
              columns={columns.filter(({ name }) => name !== t.lists[side])}
              items={items}
              keyOf={keyOf}
            />
          )
        }
      </Load>
    </section>
  );
}

function Balance({ id }: { id: string }) {
  const t = useToolTexts();
  const none = { amount: 0, currency: useStorefront().currency };
  const query = useQuery({
    queryKey: ['desk', id, 'balance'],
    queryFn: () => bodyOf(api.GET('/v1/admin/users/{id}/balance', { params: { path: { id } } })),
    staleTime: 0,
  });
  return (
    <section className="list-section" aria-label={t.lists.balance}>
      <header>
        <h2>{t.lists.balance}</h2>
        <Link to={`/staff/payouts?seller=${id}`}>{t.desks.nav.payouts}</Link>
      </header>
      <Outlook path="/v1/admin/users/{id}/outlook" id={id} />
      <Load query={query} ghost={<Loading count={1} />}>
        {({ balances }) =>
          (balances.length > 0 ? balances : [{ available: none, pending: none, frozen: none }]).map((sums) => (
            <dl key={sums.available.currency} className="list-balance">
              {(['available', 'pending', 'frozen'] as const).map((part) => (
                <div key={part}>
                  <dt>{t.payouts.earningStatuses[part]}</dt>
                  <dd>{formatMoney(sums[part])}</dd>
                </div>
              ))}
            </dl>
          ))
        }
      </Load>
    </section>
  );
}
