/** Any dispute, for support: what was sold, the conversation and the photos side by side, and the decision. */
import './desks.css';

import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import type { Dispute, Order } from '../../api/types';
import { formatMoney } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { headingOf } from '../../trade/dispute_texts';
import { Fact } from '../../trade/order_facts';
import { OrderLines } from '../../trade/order_items';
import { PrivatePhotos } from '../../trade/order_photos';
import { BackLink, Load, Loading } from '../../ui/page';
import { StaffPage } from '../../ui/staff';
import { DisputeBadges } from './dispute_badges';
import { Conversation, QuestionForm, type Statement, useStatements } from './dispute_conversation';
import { Decision } from './dispute_decision';
import { OrderHistory, OrderReturn, OrderShipment } from './order_parts';
import { forStaff, staffDisputeQuery, staffOrderQuery, watched } from './queries';
import { Subject } from './subject';

export default function StaffDispute() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({ ...staffDisputeQuery(id), ...watched });
  const heading = query.data && headingOf(t, query.data);
  const back = <BackLink to="/staff/disputes" name={t.desks.nav.disputes} />;
  return (
    <StaffPage title={t.disputes.title} heading={heading} width="wide" above={back}>
      <Load query={query}>{(dispute) => <Details key={id} dispute={dispute} />}</Load>
    </StaffPage>
  );
}

function Details({ dispute }: { dispute: Dispute }) {
  const t = useToolTexts();
  const order = useQuery({ ...staffOrderQuery(dispute.order_id), ...watched });
  const statements = useStatements(dispute);
  const ghost = <Loading count={1} />;
  return (
    <>
      <div className="desk-head">
        <dl>
          <Fact name={t.desks.sides.buyer}>
            <Subject id={dispute.buyer.id} />
          </Fact>
          <Fact name={t.desks.sides.seller}>
            <Subject id={dispute.seller.id} />
          </Fact>
          <Fact name={t.orders.order}>
            <Subject id={dispute.order_id} isBare />
          </Fact>
          <Fact name={t.desks.disputes.amount}>{formatMoney(dispute.amount)}</Fact>
          <Fact name={t.disputes.wanted}>
            {dispute.desired_outcome && t.disputes.outcomes[dispute.desired_outcome]}
          </Fact>
        </dl>
        <div className="desk-badges">
          <DisputeBadges dispute={dispute} />
        </div>
      </div>
      <div className="desk-dispute">
        <section className="desk-column">
          <h2>{t.disputes.whatWasSold}</h2>
          <Load query={order} ghost={ghost}>
            {(sold) => <Sale order={sold} dispute={dispute} />}
          </Load>
        </section>
        <section className="desk-column">
          <h2>{t.desks.disputes.conversation}</h2>
          <Load query={statements} ghost={ghost}>
            {(all) => <Conversation dispute={dispute} statements={all} />}
          </Load>
          {dispute.allowed_actions.includes('ask_question') && <QuestionForm dispute={dispute} />}
        </section>
        <div className="desk-column">
          <section className="desk-column desk-photos">
            <h2>{t.desks.disputes.photos}</h2>
            <Load query={statements} ghost={ghost}>
              {(all) => <Photos dispute={dispute} statements={all} />}
            </Load>
          </section>
          <Decision dispute={dispute} />
        </div>
      </div>
    </>
  );
}

function Sale({ order, dispute }: { order: Order; dispute: Dispute }) {
  const t = useToolTexts();
  return (
    <>
      <OrderLines order={order} dispute={dispute} isSeller isOpen />
      <OrderReturn order={order} />
      <dl className="totals">
        <OrderShipment order={order} />
      </dl>
      <h3>{t.orders.history}</h3>
      <OrderHistory order={order} />
    </>
  );
}

function Photos({ dispute, statements }: { dispute: Dispute; statements: Statement[] }) {
  const t = useToolTexts().desks.disputes;
  const all = [{ by: dispute.opened_by, photos: dispute.photos }, ...statements];
  const sides = (['buyer', 'seller'] as const)
    .map((side) => ({ side, paths: all.flatMap(({ by, photos }) => (by === side ? photos : [])) }))
    .filter(({ paths }) => paths.length > 0);
  if (sides.length === 0) return <p className="quiet">{t.noPhotos}</p>;
  return sides.map(({ side, paths }) => (
    <div key={side}>
      <h3>{t.photosOf({ name: dispute[side].display_name })}</h3>
      <PrivatePhotos paths={paths.map(forStaff)} />
    </div>
  ));
}
