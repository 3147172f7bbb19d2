/** A dispute, for the buyer and the seller. Its queries start with `orders`, so that both are reloaded together. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import type { Dispute, Remedy, StatementPage } from '../api/types';
import { storefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { More } from '../ui/more';
import { amountOf, NextStep, OneOf, type Step } from '../ui/next_step';
import { Fact, formatMoment } from './order_facts';
import { Load, Loading, Page } from '../ui/page';
import { usePages } from '../ui/rows';

export default function DisputePage() {
  const t = useTexts();
  const { id = '' } = useParams();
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

const nameOf = (dispute: Dispute, role: string) =>
  role === 'buyer' || role === 'seller' ? dispute[role].display_name : storefront().name;
const remedyText = (t: Texts, { outcome, amount }: Remedy) =>
  t.disputes.outcomes[outcome] + (amount ? `: ${formatMoney(amount)}` : '');

function DisputeDetails({ dispute }: { dispute: Dispute }) {
  const t = useTexts();
  const { status, resolution, deadline_at } = dispute;
  const role = useMe()?.id === dispute.seller.id ? 'seller' : 'buyer';
  const proposal = dispute.allowed_actions.includes('propose') ? dispute.proposals.at(-1) : undefined;
  const deadlines: Record<string, string> = t.disputes.atDeadline;
  return (
    <div className="two-columns">
      <div className="case">
        <NextStep
          key={dispute.proposals.filter(({ by }) => by !== role).length} // a new proposal closes the form that accepts the old one
          status={t.disputes.statuses[status]}
          deadline={deadline_at ? `${deadlines[status]} ${formatMoment(deadline_at)}` : undefined}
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
        <Statements dispute={dispute} kind="messages" action="post_message" />
        <Statements dispute={dispute} kind="evidence" action="add_evidence" />
      </div>
      <aside className="summary">
        <h2>{dispute.title}</h2>
        {dispute.description && <p>{dispute.description}</p>}
        <dl className="totals">
          <Fact name={t.orders.reason}>{t.disputes.reasons[dispute.reason]}</Fact>
          <Fact name={t.disputes.wanted}>
            {dispute.desired_outcome && t.disputes.outcomes[dispute.desired_outcome]}
          </Fact>
          <Fact name={t.disputes.openedBy}>{nameOf(dispute, dispute.opened_by)}</Fact>
          <Fact name={t.disputes.openedOn}>{formatMoment(dispute.opened_at)}</Fact>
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
      send: ({ outcome, amount }) =>
        api.POST('/v1/disputes/{id}/propose', {
          params,
          body: {
            outcome: outcome as Remedy['outcome'],
            amount: amount ? amountOf(amount, dispute.amount.currency) : null,
          },
        }),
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

function RemedyFields() {
  const t = useTexts();
  const [outcome, setOutcome] = useState('');
  return (
    <>
      <OneOf name="outcome" label={t.disputes.solution} choices={t.disputes.outcomes} onChange={setOutcome} />
      {outcome === 'refund_partial' && <Field name="amount" label={t.orders.amount} inputMode="decimal" isRequired />}
    </>
  );
}

function Statements({ dispute, kind, action }: { dispute: Dispute; kind: 'messages' | 'evidence'; action: string }) {
  const t = useTexts();
  const texts = t.disputes[kind];
  const address = `/v1/disputes/{id}/${kind}` as const;
  const path = { id: dispute.id };
  const query = usePages(['orders', dispute.id, kind], (cursor): Promise<StatementPage> =>
    bodyOf(api.GET(address, { params: { path, query: { limit: 100, cursor } } })),
  );
  async function add({ text = '' }) {
    await bodyOf(api.POST(address, { params: { path }, body: { text } }));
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
                <p>{one.text}</p>
                <p className="quiet">
                  {nameOf(dispute, one.by)} · {formatMoment(one.created_at)}
                  {one.from_chat && ` · ${t.disputes.fromChat}`}
                </p>
              </li>
            ))}
          </ol>
        )}
      </Load>
      <More query={query} />
      {mayAdd && (
        <Form submit={texts.send} onSubmit={add} isSecondary resets>
          <Field name="text" label={texts.field} rows={2} maxLength={4000} isRequired />
        </Form>
      )}
    </section>
  );
}
