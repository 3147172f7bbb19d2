/** Any order, for support: its state, items, history, money and shipment, and what staff can do with it. */
import '../../ui/next_step.css';
import './desks.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';

import type { Order } from '../../api/types';
import { Outlook } from '../../money/outlook';
import { textOf } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { Fact, formatMoment, orderNumber } from '../../trade/order_facts';
import { ImportedOrderNote } from '../../trade/imported_order';
import { isSendingStopped } from '../../trade/order_task';
import { OrderLines } from '../../trade/order_items';
import { WithdrawalNote } from '../../trade/order_withdrawal';
import { OrderSeller } from '../../trade/seller_kind';
import { Icon } from '../../ui/icons';
import { BackLink, Load } from '../../ui/page';
import { ProblemNote } from '../../ui/problem';
import { StaffPage } from '../../ui/staff';
import { useHasRole } from '../../ui/staff_roles';
import { MoneyActions } from './money_actions';
import { actionsOf } from './order_actions';
import { OrderHistory, OrderMoney, OrderPeople, OrderReturn, OrderShipment } from './order_parts';
import { staffOrderQuery, staffPaymentQuery, watched } from './queries';

export default function StaffOrder() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({ ...staffOrderQuery(id), ...watched });
  const heading = (
    <>
      {t.orders.order} {query.data && <span className="order-number">{orderNumber(id)}</span>}
    </>
  );
  const back = <BackLink to="/staff/orders" name={t.desks.nav.orders} />;
  return (
    <StaffPage title={t.orders.order} heading={heading} width="wide" above={back}>
      <Load query={query}>{(order) => <Details key={id} order={order} />}</Load>
    </StaffPage>
  );
}

function Details({ order }: { order: Order }) {
  const t = useToolTexts();
  const isAdministrator = useHasRole()('administrator');
  return (
    <div className="desk-order">
      <div className="desk-column">
        {order.payment_id && <PaymentProblems id={order.payment_id} />}
        {order.is_imported ? <ImportedOrderNote order={order} /> : <Steps order={order} />}
        <OrderLines order={order} isSeller />
        <WithdrawalNote order={order} />
        <OrderReturn order={order} />
        <section>
          <h2>{t.orders.history}</h2>
          <OrderHistory order={order} />
        </section>
      </div>
      <div className="desk-column">
        <section className="summary">
          <dl className="totals">
            <OrderPeople order={order} />
            <Fact name={t.orders.placed}>{formatMoment(order.placed_at)}</Fact>
          </dl>
          <OrderSeller order={order} />
        </section>
        <section className="summary">
          <h2>{t.staff.money}</h2>
          <Outlook path="/v1/admin/orders/{id}/outlook" id={order.id} version={order.version} />
          <OrderMoney order={order} />
          {isAdministrator && order.payment_id && (
            <Link to={`/staff/audit-log?topic=money&about=${order.payment_id}`}>{t.desks.order.movements}</Link>
          )}
        </section>
        <section className="summary">
          <h2>{t.desks.order.shipment}</h2>
          <dl className="totals">
            <OrderShipment order={order} />
          </dl>
        </section>
      </div>
    </div>
  );
}

function PaymentProblems({ id }: { id: string }) {
  const t = useToolTexts().books;
  const reasons = useQuery({ ...staffPaymentQuery(id), ...watched }).data?.payment.attention ?? [];
  if (reasons.length === 0) return null;
  return (
    <ProblemNote>
      {reasons.map((reason) => t.reasons[reason]).join(' ')} <Link to={`/staff/payments/${id}`}>{t.openPayment}</Link>
    </ProblemNote>
  );
}

function Steps({ order }: { order: Order }) {
  const t = useToolTexts();
  const [timer] = order.timers;
  return (
    <section className="next-step">
      <h2>{t.orders.statuses[order.status]}</h2>
      {timer && (
        <p className="next-deadline quiet">
          <Icon name="clock" />
          {textOf(t.orders.atDeadline, timer.type)} {formatMoment(timer.due_at)}
        </p>
      )}
      {isSendingStopped(order) && <p>{t.desks.sendingStopped}</p>}
      {order.dispute_id && (
        <Link
          className={order.status === 'disputed' ? 'button primary' : 'button'}
          to={`/staff/disputes/${order.dispute_id}`}
        >
          {t.disputes.see}
        </Link>
      )}
      <MoneyActions subject={order.id} actions={actionsOf(t, order)} />
    </section>
  );
}
