/** Requests to move money by hand, each of which a second person approves. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { queryClient, reload, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { choicesOf, formatMoment, useFilter } from '../ui/access';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { moneyIn } from '../ui/forms/money_field';
import { notify } from '../ui/notices';
import { ProblemNote, problemText } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';
import { Select } from '../ui/forms/select';
import { StaffPage } from '../ui/staff';

type Approval = components['schemas']['approval_view'];

/** The order of an order's or a dispute's id. A payout or a person has none. */
const orderOfSubject = (subject: string) => ({
  queryKey: ['staff order', subject],
  queryFn: async () => {
    let id = subject;
    if (id.startsWith('dsp_'))
      id = (await bodyOf(api.GET('/v1/admin/disputes/{id}', { params: { path: { id } } }))).order_id;
    return bodyOf(api.GET('/v1/admin/orders/{id}', { params: { path: { id } } }));
  },
  enabled: !subject.startsWith('pout_') && !subject.startsWith('usr_'),
});

export default function StaffApprovals() {
  const { approvals: t, staff } = useToolTexts();
  const [status, statuses] = useFilter('status', t.lists);
  const requests = usePages(
    ['approvals', status],
    (cursor) => bodyOf(api.GET('/v1/admin/approvals', { params: { query: { status, cursor } } })),
    { refetchInterval: 3000 },
  );
  return (
    <StaffPage title={staff.approvals}>
      <div className="access">
        <section>
          <p>{t.introduction}</p>
          {statuses}
          <Rows query={requests} none={staff.nothing}>
            {(approval) => <Row key={approval.id} {...approval} />}
          </Rows>
        </section>
        <NewRequest />
      </div>
    </StaffPage>
  );
}

function Row({ id, status, operation, outcome, amount, subject_id, requested_by, decided_by, ...more }: Approval) {
  const texts = useToolTexts();
  const t = texts.approvals;
  const isOwn = useMe()!.id === requested_by.id;
  const order = useQuery(orderOfSubject(subject_id)).data;
  const decide = useAction(async (step: 'approve' | 'reject') => {
    const decided = await bodyOf(api.POST(`/v1/admin/approvals/{id}/${step}`, { params: { path: { id } }, body: {} }));
    notify(t.statuses[decided.status], { to: '/staff/approvals?status=decided', text: t.lists.decided });
    await reload('approvals');
  });
  const title = [t.operations[operation], outcome && texts.disputes.outcomes[outcome], amount && formatMoney(amount)];
  return (
    <li className="row">
      <span className="row-text">
        <strong>{title.filter(Boolean).join(' · ')}</strong>
        {order && (
          <span>
            {order.lines.map((line) => line.title).join(', ')} · {formatMoney(order.totals.total)}
          </span>
        )}
        <q>{more.reason}</q>
        <span className="quiet">
          {requested_by.display_name} · {formatMoment(more.created_at)} · {subject_id}
        </span>
        {more.failure && <span>{problemText(texts, new Problem(409, more.failure))}</span>}
      </span>
      {status === 'pending' ? (
        <div className="buttons">
          {!isOwn && (
            <Button kind="primary" onPress={() => decide.run('approve')} isPending={decide.isPending}>
              {t.approve}
            </Button>
          )}
          <Button onPress={() => decide.run('reject')} isDisabled={decide.isPending}>
            {isOwn ? t.withdraw : t.reject}
          </Button>
        </div>
      ) : (
        <strong>
          {t.statuses[status]}
          {decided_by && ` (${decided_by.display_name})`}
        </strong>
      )}
      <ProblemNote error={decide.error} />
    </li>
  );
}

function NewRequest() {
  const { approvals: t, staff, disputes } = useToolTexts();
  const { resolve_dispute, ...others } = t.operations;
  const choices = [
    // A write-off is requested from the list of debts.
    ...choicesOf(others).filter(({ id }) => id !== 'write_off_debt'),
    ...choicesOf(disputes.outcomes).map(({ id, name }) => ({
      id: `resolve_dispute ${id}`,
      name: `${resolve_dispute}: ${name}`,
    })),
  ];
  async function request(values: Record<string, string>) {
    const [operation, outcome] = values.operation!.split(' ') as [Approval['operation'], Approval['outcome']];
    const subject_id = values.subject_id!.trim();
    const order = values.amount ? await queryClient.fetchQuery(orderOfSubject(subject_id)) : undefined;
    const amount = order && moneyIn(values, 'amount', order.totals.total.currency);
    const body = { operation, outcome, subject_id, amount, reason: values.reason! };
    await bodyOf(api.POST('/v1/admin/approvals', { params: { header: keyed }, body }));
    await reload('approvals');
  }
  return (
    <section aria-labelledby="new-request">
      <h2 id="new-request">{t.newRequest}</h2>
      <Form submit={t.request} onSubmit={request} resets>
        <Select name="operation" label={t.operation} choices={choices} defaultValue="refund_order" />
        <Field name="subject_id" label={t.subject} isRequired />
        <Field name="amount" label={t.amount} hint={t.amountHint} inputMode="decimal" />
        <Field name="reason" label={staff.reason} maxLength={500} isRequired />
      </Form>
    </section>
  );
}
