/** One's purchases and sales. */
import './order.css';

import { useQuery } from '@tanstack/react-query';
import { Link, Navigate, useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Order, OrderPage } from '../api/types';
import { csvSeparator, DownloadLink } from '../office/download';
import { formatDate, formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Loading, Message, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { FilterChips } from './filter_chips';
import { SoldPicture } from './order_items';
import { OrderSearch, type Search, searchIn } from './order_search';
import { isSendingStopped, nextStepName } from './order_task';
import { summaryQuery } from './has_orders';
import { TradeTabs } from './trade_tabs';

type Role = 'buyer' | 'seller';
type Status = Exclude<Order['status'], 'absent'>;
type Filter = 'all' | 'toDo' | 'open' | 'problems' | 'done' | 'cancelled';

const filters: Record<Filter, { status?: Status[]; needs_action?: 'true' }> = {
  all: {},
  toDo: { needs_action: 'true' },
  open: { status: ['paid', 'accepted', 'shipped', 'delivered'] },
  problems: { status: ['return_requested', 'return_rejected', 'returning', 'return_shipped', 'disputed'] },
  done: { status: ['received', 'completed', 'closed'] },
  cancelled: { status: ['cancelled', 'refunded'] },
};
const filterNames = Object.keys(filters) as Filter[];

const addressOf = (role: Role, filter: Filter, search: Search = {}) =>
  `/orders?${new URLSearchParams({ role, ...(filter !== 'all' && { show: filter }), ...search })}`;

const timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The file has the sales that the page lists. */
function salesFileOf(filter: Filter, search: Search) {
  const { status = [], ...others } = filters[filter];
  const query = new URLSearchParams({ ...others, ...search, time_zone: timeZone(), separator: csvSeparator() });
  for (const one of status) query.append('status', one);
  return `/v1/me/seller/sales.csv?${query}`;
}

export default function Orders() {
  const t = useTexts();
  const [address] = useSearchParams();
  const role = address.get('role');
  const filter = filterNames.find((name) => name === address.get('show')) ?? 'all';
  return (
    <Page title={t.orders.title} width="medium">
      {role === 'buyer' || role === 'seller' ? (
        <OrderList role={role} filter={filter} search={searchIn((name) => address.get(name))} />
      ) : (
        <FirstList />
      )}
    </Page>
  );
}

/** Leads to the orders that wait for the person, or else to a list that is not empty. */
function FirstList() {
  const { data, isFetchedAfterMount } = useQuery({ ...summaryQuery, refetchOnMount: 'always', retry: false });
  if (!isFetchedAfterMount) return <Loading />;
  const waiting = (['seller', 'buyer'] as const).find((role) => data?.[role].need_action);
  const role = data?.seller.orders && !data.buyer.orders ? 'seller' : 'buyer';
  return <Navigate to={waiting ? addressOf(waiting, 'toDo') : addressOf(role, 'all')} replace />;
}

function OrderList({ role, filter, search }: { role: Role; filter: Filter; search: Search }) {
  const t = useTexts();
  const navigate = useNavigate();
  const isSearch = Object.keys(search).length > 0;
  const wanted = { role, ...filters[filter], ...search, ...((search.from || search.to) && { time_zone: timeZone() }) };
  const query = usePages(['orders', role, filter, search], (cursor): Promise<OrderPage> =>
    bodyOf(api.GET('/v1/orders', { params: { query: { ...wanted, cursor } } })),
  );
  const none = isSearch ? (
    <Message icon="search" title={t.orders.none.searched}>
      {filter !== 'all' && (
        <Link className="button secondary" to={addressOf(role, 'all', search)}>
          {t.orders.search.everywhere}
        </Link>
      )}
    </Message>
  ) : filter === 'all' ? (
    <Message icon="orders" title={t.orders.none[role]}>
      <Link className="button primary" to={role === 'buyer' ? '/' : '/sell'}>
        {role === 'buyer' ? t.actions.browse : t.nav.sell}
      </Link>
    </Message>
  ) : (
    <Message
      icon={filter === 'toDo' ? 'check' : 'orders'}
      title={t.orders.none[filter === 'toDo' ? 'toDo' : 'found']}
    />
  );
  return (
    <>
      <TradeTabs current={role} />
      {(filter !== 'all' || isSearch || query.data?.length !== 0) && (
        <>
          <OrderSearch
            search={search}
            hint={t.orders.search[role]}
            onSearch={(next) => navigate(addressOf(role, 'all', next))}
          />
          <FilterChips
            label={t.orders.filter}
            names={filterNames}
            current={filter}
            textOf={(name) => t.orders.filters[name]}
            addressOf={(name) => addressOf(role, name, search)}
          />
        </>
      )}
      {role === 'seller' && !!query.data?.length && (
        <div className="sales-download">
          <DownloadLink href={salesFileOf(filter, search)}>{t.orders.download}</DownloadLink>
        </div>
      )}
      <Rows query={query} none={!query.hasNextPage && none}>
        {(order) => <OrderRow key={order.id} order={order} role={role} />}
      </Rows>
    </>
  );
}

function OrderRow({ order, role }: { order: Order; role: Role }) {
  const t = useTexts();
  const [first, ...others] = order.lines;
  const other = role === 'buyer' ? order.seller : order.buyer;
  const step = nextStepName(t, order);
  return (
    <li>
      <Link className="row" to={`/orders/${order.id}`}>
        <SoldPicture order={order} line={first!} />
        <span className="row-text">
          <strong>
            {first!.title}
            {others.length > 0 && ` ${t.orders.andMore({ count: others.length })}`}
          </strong>
          <span className="quiet">
            {other.display_name} · {formatDate(order.placed_at, { day: 'numeric', month: 'short', year: 'numeric' })}
            {first!.sku && ` · ${t.orders.sku({ sku: first!.sku })}`}
          </span>
          <span className="quiet">
            {role === 'seller' && isSendingStopped(order) ? (
              <b className="order-task">{t.orders.doNotSend}</b>
            ) : (
              t.orders.statuses[order.status]
            )}
            {order.is_imported && ` · ${t.orders.imported.title}`}
            {step && <b className={order.needs_action ? 'order-task' : undefined}> · {t.orders.next({ step })}</b>}
          </span>
        </span>
        <strong>{formatMoney(order.totals.total)}</strong>
      </Link>
    </li>
  );
}
