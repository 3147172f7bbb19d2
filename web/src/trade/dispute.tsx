/** A dispute, for the buyer and the seller. Its queries start with `orders`, so that both are reloaded together. */
import './order.css';

import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { orderQuery, reload, useMe } from '../api/queries';
import type { Dispute, StatementPage } from '../api/types';
import { OfficialMark } from '../community/marks';
import { useReadNotices } from '../community/read_notices';
import { formatDeadline, formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { More } from '../ui/more';
import { NextStep, type Step } from '../ui/next_step';
import { Load, Loading, Page } from '../ui/page';
import { usePages } from '../ui/rows';
import { RemedyFields, remedyIn } from './dispute_remedy';
import { headingOf, nameOf, questionLabel, remedyText } from './dispute_texts';
import { Fact, formatMoment, orderNumber } from './order_facts';
import { OrderLines } from './order_items';
import { PrivatePhotos, usePhotos } from './order_photos';

export default function DisputePage() {
  const t = useTexts();
  const { id = '' } = useParams();
  useReadNotices(`/disputes/${id}`);
  const query = useQuery({
    queryKey: ['orders', id],
    queryFn: () => bodyOf(api.GET('/v1/disputes/{id}', { params: { path: { id } } })),
  });
  return (
    <Page title={t.disputes.title}>
      <Load query={query}>{(dispute) => <DisputeDetails dispute={dispute} />}</Load>
    </Page>
  );
}

function DisputeDetails({ dispute }: { dispute: Dispute }) {
  const t = useTexts();
  const { status, resolution, deadline_at } = dispute;
  const role = useMe()?.id === dispute.seller.id ? 'seller' : 'buyer';
  const proposal = dispute.allowed_actions.includes('propose') ? dispute.proposals.at(-1) : undefined;
  const order = useQuery(orderQuery(dispute.order_id)).data;
  const deadlines: Record<string, string> = t.disputes.atDeadline;
  return (
    <div className="two-columns">
      <div className="case">
        <section className="complaint">
          <h2>{headingOf(t, dispute)}</h2>
          {dispute.description && <p className="order-text">{dispute.description}</p>}
          <PrivatePhotos paths={dispute.photos} />
          <p className="quiet">
            {nameOf(dispute, dispute.opened_by)} · {formatMoment(dispute.opened_at)}
          </p>
        </section>
        {dispute.awaits_answer_from.includes(role) && <OpenQuestion dispute={dispute} role={role} />}
        <NextStep
          key={dispute.proposals.filter(({ by }) => by !== role).length} // a new proposal closes the form that accepts the old one
          status={status === 'awaiting_seller' && role === 'seller' ? t.disputes.yourTurn : t.disputes.statuses[status]}
          deadline={deadline_at ? `${deadlines[status]} ${formatDeadline(deadline_at)}` : undefined}
          steps={stepsOf(t, dispute)}
          allowed={dispute.allowed_actions}
        >
          {proposal && (
            <p>
              {t.disputes.proposes({ name: nameOf(dispute, proposal.by) })} <strong>{remedyText(t, proposal)}</strong>
            </p>
          )}
          {resolution && (
            <p>
              {t.disputes.bases[resolution.basis]} <strong>{remedyText(t, resolution)}</strong>
            </p>
          )}
          {resolution?.note && <p>{resolution.note}</p>}
          {dispute.chargeback_open && <p>{t.disputes.chargeback}</p>}
        </NextStep>
        {order && (
          <section>
            <h2>{t.disputes.whatWasSold}</h2>
            <OrderLines order={order} dispute={dispute} isSeller={role === 'seller'} isOpen={order.lines.length === 1} />
          </section>
        )}
        <Statements dispute={dispute} kind="messages" action="post_message" />
        <Statements dispute={dispute} kind="evidence" action="add_evidence" />
      </div>
      <aside className="summary">
        <dl className="totals">
          <Fact name={t.orders.order}>{orderNumber(dispute.order_id)}</Fact>
          <Fact name={t.disputes.wanted}>
            {dispute.desired_outcome && t.disputes.outcomes[dispute.desired_outcome]}
          </Fact>
          <Fact name={t.orders.amount} isTotal>
            {formatMoney(dispute.amount)}
          </Fact>
        </dl>
        <Link className="button" to={`/orders/${dispute.order_id}`}>
          {t.orders.see}
        </Link>
      </aside>
    </div>
  );
}

function stepsOf(t: Texts, dispute: Dispute): Record<string, Step> {
  const texts = t.disputes.steps;
  const params = { path: { id: dispute.id } };
  return {
    accept_proposal: {
      text: texts.acceptProposal,
      isPrimary: true,
      send: () => api.POST('/v1/disputes/{id}/accept-proposal', { params, body: { number: dispute.proposals.length } }),
    },
    propose: {
      text: texts.propose,
      fields: <RemedyFields />,
      send: (values) => api.POST('/v1/disputes/{id}/propose', { params, body: remedyIn(values, dispute) }),
    },
    escalate: { text: texts.escalate, send: () => api.POST('/v1/disputes/{id}/escalate', { params }) },
    withdraw: { text: texts.withdraw, send: () => api.POST('/v1/disputes/{id}/withdraw', { params }) },
    accept_decision: {
      text: texts.acceptDecision,
      isPrimary: true,
      send: () => api.POST('/v1/disputes/{id}/accept-decision', { params }),
    },
    appeal: { text: texts.appeal, send: () => api.POST('/v1/disputes/{id}/appeal', { params }) },
  };
}

type StatementKind = 'messages' | 'evidence';

function useStatements({ id }: Dispute, kind: StatementKind) {
  return usePages(['orders', id, kind], (cursor): Promise<StatementPage> =>
    bodyOf(api.GET(`/v1/disputes/{id}/${kind}`, { params: { path: { id }, query: { limit: 100, cursor } } })),
  );
}

/** The latest question of staff to this side. An answer with photos becomes evidence. */
function OpenQuestion({ dispute, role }: { dispute: Dispute; role: 'buyer' | 'seller' }) {
  const t = useTexts().disputes.question;
  const { data = [], hasNextPage, fetchNextPage } = useStatements(dispute, 'messages');
  useEffect(() => {
    if (hasNextPage) void fetchNextPage();
  }, [hasNextPage, fetchNextPage, data.length]);
  const question = data.filter(({ question_to }) => question_to === role || question_to === 'both').at(-1);
  const draft = `answer ${dispute.id}`;
  const photos = usePhotos(draft);
  async function answer({ text = '' }) {
    const params = { path: { id: dispute.id } };
    const ids = await photos.finish();
    const body = { text: text.trim() ? text : null, photos: ids };
    if (ids) await bodyOf(api.POST('/v1/disputes/{id}/evidence', { params, body }));
    else await bodyOf(api.POST('/v1/disputes/{id}/messages', { params, body: { text } }));
    await reload('orders', dispute.id);
  }
  return (
    <section className="next-step">
      <h2>{t.title}</h2>
      <p className="order-text">{question?.text}</p>
      <Form label={t.answer} submit={t.send} onSubmit={answer} draft={draft}>
        <Field name="text" label={t.answer} hint={t.hint} rows={3} maxLength={4000} isRequired={photos.isEmpty} />
        {photos.field}
      </Form>
    </section>
  );
}

function Statements({ dispute, kind, action }: { dispute: Dispute; kind: StatementKind; action: string }) {
  const t = useTexts();
  const texts = t.disputes[kind];
  const path = { id: dispute.id };
  const query = useStatements(dispute, kind);
  const draft = `${kind} ${dispute.id}`;
  const photos = usePhotos(draft);
  async function add({ text = '' }) {
    const params = { path };
    if (kind === 'messages') await bodyOf(api.POST('/v1/disputes/{id}/messages', { params, body: { text } }));
    else {
      const body = { text: text.trim() ? text : null, photos: await photos.finish() };
      await bodyOf(api.POST('/v1/disputes/{id}/evidence', { params, body }));
    }
    await query.refetch();
  }
  const mayAdd = dispute.allowed_actions.includes(action);
  const statements = query.data;
  if (!mayAdd && statements?.length === 0) return null;
  return (
    <section>
      <h2>{texts.title}</h2>
      <Load query={{ ...query, data: statements }} ghost={<Loading count={1} />}>
        {(all) => (
          <ol className="timeline">
            {all.map((one, index) => (
              <li key={index}>
                {one.text && <p>{one.text}</p>}
                <PrivatePhotos paths={one.photos} />
                <p className="quiet">
                  {one.by === 'staff' ? <OfficialMark of="staff" /> : nameOf(dispute, one.by)} ·{' '}
                  {formatMoment(one.created_at)}
                  {one.from_chat && ` · ${t.disputes.fromChat}`}
                  {one.question_to && ` · ${questionLabel(t, dispute, one)}`}
                </p>
              </li>
            ))}
          </ol>
        )}
      </Load>
      <More query={query} />
      {mayAdd && (
        <Form submit={texts.send} onSubmit={add} draft={draft} isSecondary resets>
          <Field name="text" label={texts.field} rows={2} maxLength={4000} isRequired={photos.isEmpty} />
          {kind === 'evidence' && photos.field}
        </Form>
      )}
    </section>
  );
}
