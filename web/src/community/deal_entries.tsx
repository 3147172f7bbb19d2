/** The steps of a deal as entries of its conversation. An offer or an order has its buttons at its latest step. */
import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { useMe } from '../api/queries';
import type { Offer, Order, Question } from '../api/types';
import { QuestionAnswer } from '../catalog/questions';
import { useParcelSteps } from '../shipping/parcel_steps';
import { formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { OfferCard } from '../trade/offer_card';
import { historyText } from '../trade/order_history';
import { nextStepName, OrderSteps } from '../trade/order_steps';
import { Icon, type IconName } from '../ui/icons';
import { ModerationNote } from '../ui/moderation';
import { Time } from './bubbles';
import { type Deal, isOpenOffer, isOpenOrder } from './deal_queries';
import { DangerNote, OfficialMark } from './marks';
import type { Timed } from './thread';

export interface Entry extends Timed {
  key: string;
  item: ReactNode;
  /** Set if the deal waits here: the name of this person's next action, or else of the status. */
  nextStep?: string;
}

/** Also the id of the element that shows the entry. */
const keyOf = (id: string) => `step-${id}`;

export function useDealEntries(deal: Deal): Entry[] {
  const t = useTexts();
  const me = useMe()?.id;
  const latest = deal.orders.at(-1)?.order;
  const scans = useParcelSteps(latest);
  return [
    ...deal.questions.map((question) => ({
      key: question.id,
      at: question.created_at,
      item: <QuestionBubble question={question} isOwn={question.author.id === me} onAnswered={deal.reload} />,
    })),
    ...deal.offers.flatMap((offer) => offerEntries(t, offer, offer.buyer_id === me ? 'buyer' : 'seller')),
    ...deal.orders.flatMap(({ order, history }) => {
      const steps = [
        ...history.map((entry): Step => ({ at: entry.occurred_at, text: historyText(t, entry), icon: 'check' })),
        ...(order === latest ? scans : []).map((scan): Step => ({ ...scan, icon: 'truck' })),
      ];
      return orderEntries(t, order, steps, order.buyer_id === me ? 'buyer' : 'seller');
    }),
  ];
}

function QuestionBubble({
  question,
  isOwn,
  onAnswered,
}: {
  question: Question;
  isOwn: boolean;
  onAnswered: () => unknown;
}) {
  const t = useTexts();
  return (
    <li className={`bubble deal-bubble ${isOwn ? 'own' : ''}`}>
      <span className="deal-kind">{t.messages.publicQuestion}</span>
      <p>{question.text}</p>
      {!isOwn && <DangerNote signs={question.warnings} />}
      {(question.status === 'pending' || question.status === 'rejected') && <ModerationNote status={question.status} />}
      <QuestionAnswer question={question} isSeller={!isOwn} onAnswered={onAnswered} />
      <Time at={question.created_at} />
    </li>
  );
}

function offerEntries(t: Texts, offer: Offer, role: 'buyer' | 'seller'): Entry[] {
  return offer.proposals.map(({ by, amount, at }, index) => {
    const side = by === role ? 'own' : '';
    const kind = (
      <span className="deal-kind">
        {by === role && <span className="hidden">{t.messages.you}: </span>}
        {index === 0 ? t.messages.offer : t.messages.counterOffer}
      </span>
    );
    if (index < offer.proposals.length - 1) {
      const item = (
        <li className={`bubble deal-bubble ${side}`}>
          {kind}
          <s className="deal-amount">{formatMoney(amount, 'short')}</s>
          <Time at={at} />
        </li>
      );
      return { key: `${offer.id} ${index}`, at, item };
    }
    const item = (
      <li id={keyOf(offer.id)} tabIndex={-1} className={`bubble deal-bubble deal-offer ${side}`}>
        {kind}
        <OfferCard id={offer.id} inThread />
        <Time at={at} />
      </li>
    );
    return { key: keyOf(offer.id), at, item, nextStep: isOpenOffer(offer) ? offerStepName(t, offer, role) : undefined };
  });
}

function offerStepName(t: Texts, offer: Offer, role: 'buyer' | 'seller') {
  if (offer.allowed_actions.includes('accept')) return t.messages.answerOffer;
  return role === 'buyer' && !offer.status.startsWith('pending') ? t.messages.payOffer : t.messages.seeOffer;
}

interface Step extends Timed {
  text: string;
  icon: IconName;
}

function orderEntries(t: Texts, order: Order, steps: Step[], role: 'buyer' | 'seller'): Entry[] {
  const notes = steps.map(({ at, text, icon }, index) => ({
    key: `${order.id} ${index}`,
    at,
    item: (
      <li className="deal-note">
        <OfficialMark of="market" />
        <Icon name={icon} />
        <span>{text}</span>
        <Time at={at} />
      </li>
    ),
  }));
  const at = steps.reduce((last, step) => (Date.parse(step.at) > Date.parse(last) ? step.at : last), order.placed_at);
  const isOpen = isOpenOrder(order);
  const item = (
    <li id={keyOf(order.id)} tabIndex={-1} className="deal-order">
      {isOpen && <OrderSteps order={order} role={role} />}
      <Link to={`/orders/${order.id}`}>{t.messages.seeOrder}</Link>
    </li>
  );
  const nextStep = isOpen ? (nextStepName(t, order) ?? t.orders.statuses[order.status]) : undefined;
  return [...notes, { key: keyOf(order.id), at, item, nextStep }];
}
