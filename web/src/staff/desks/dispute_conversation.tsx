/** Everything that was said in a dispute, in the order of time, and the form for a question. */
import { useQuery } from '@tanstack/react-query';

import { api, bodyOf, keyed } from '../../api/client';
import { reload } from '../../api/queries';
import type { Dispute, StatementPage } from '../../api/types';
import { useToolTexts } from '../../texts/tool_texts';
import { nameOf, questionLabel, remedyText } from '../../trade/dispute_texts';
import { formatMoment } from '../../trade/order_facts';
import { Field, Form } from '../../ui/forms/form';
import { OneOf } from '../../ui/next_step';

export type Statement = StatementPage['data'][number];

/** A dispute has at most 500 statements. */
async function readStatements(id: string, kind: 'messages' | 'evidence', cursor?: string): Promise<Statement[]> {
  const { data, page } = await bodyOf(
    api.GET(`/v1/admin/disputes/{id}/${kind}`, { params: { path: { id }, query: { limit: 100, cursor } } }),
  );
  return page.next_cursor ? [...data, ...(await readStatements(id, kind, page.next_cursor))] : data;
}

export function useStatements({ id, version }: Dispute) {
  return useQuery({
    queryKey: ['desk', id, 'statements', version],
    queryFn: async () => (await Promise.all([readStatements(id, 'evidence'), readStatements(id, 'messages')])).flat(),
    placeholderData: (previous) => previous,
  });
}

export function Conversation({ dispute, statements }: { dispute: Dispute; statements: Statement[] }) {
  const t = useToolTexts();
  const { opened_by, opened_at, description, photos, proposals } = dispute;
  const entries = [
    { by: opened_by, at: opened_at, label: t.desks.disputes.complaint, text: description, photos },
    ...statements.map((one) => ({
      ...one,
      at: one.created_at,
      label: one.from_chat ? t.disputes.fromChat : questionLabel(t, dispute, one),
    })),
    ...proposals.map((one) => ({
      by: one.by,
      at: one.created_at,
      label: t.desks.disputes.proposal,
      text: remedyText(t, one),
      photos: [],
    })),
  ].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
  return (
    <ol className="desk-conversation">
      {entries.map(({ by, at, label, text, photos }, index) => (
        <li key={index} data-by={by}>
          <p className="quiet">
            <strong>{nameOf(dispute, by)}</strong> · {label && `${label} · `}
            <time dateTime={at}>{formatMoment(at)}</time>
          </p>
          {text && <p className="order-text">{text}</p>}
          {photos.length > 0 && <p className="quiet">{t.desks.disputes.photoCount({ count: photos.length })}</p>}
        </li>
      ))}
    </ol>
  );
}

export function QuestionForm({ dispute: { id, buyer, seller } }: { dispute: Dispute }) {
  const t = useToolTexts().desks.question;
  async function ask({ to, text = '' }: Record<string, string>) {
    const body = { to: to as NonNullable<Statement['question_to']>, text };
    await bodyOf(api.POST('/v1/admin/disputes/{id}/questions', { params: { path: { id }, header: keyed }, body }));
    await reload('desk', id);
  }
  const choices = { both: t.both, buyer: buyer.display_name, seller: seller.display_name };
  return (
    <Form label={t.send} submit={t.send} onSubmit={ask} draft={`question ${id}`} isSecondary resets>
      <OneOf name="to" label={t.to} choices={choices} defaultValue="both" />
      <Field name="text" label={t.field} hint={t.hint} rows={3} maxLength={4000} isRequired />
    </Form>
  );
}
