/** The decision of a dispute: the one that was made, and the form for the next. */
import { Problem } from '../../api/client';
import { queryClient } from '../../api/queries';
import type { Dispute } from '../../api/types';
import { textOf } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { RemedyFields, remedyIn } from '../../trade/dispute_remedy';
import { remedyText } from '../../trade/dispute_texts';
import { formatMoment } from '../../trade/order_facts';
import { Checkbox } from '../../ui/forms/checkbox';
import { Field } from '../../ui/forms/form';
import { Icon } from '../../ui/icons';
import { type MoneyAction, MoneyActions } from './money_actions';
import { staffDisputeQuery } from './queries';

export function Decision({ dispute }: { dispute: Dispute }) {
  const texts = useToolTexts();
  const t = texts.desks.decision;
  const { id, status, resolution, deadline_at } = dispute;
  const decide: MoneyAction = {
    name: t.decide,
    hint: resolution ? t.appealHint : t.hint,
    fields: (
      <>
        <RemedyFields />
        <Field name="note" label={t.note} rows={4} maxLength={4000} isRequired />
        {!resolution && <Checkbox name="final">{t.final}</Checkbox>}
      </>
    ),
    read: async (values) => {
      const remedy = remedyIn(values, dispute);
      // Refuses the decision if the dispute has changed since the page showed it.
      const latest = await queryClient.fetchQuery({ ...staffDisputeQuery(id), staleTime: 0 });
      if (latest.version !== dispute.version) throw new Problem(409, 'invalid_transition');
      return { ...remedy, note: values.note, final: !!values.final };
    },
  };
  return (
    <section className="next-step">
      <h2>{t.title}</h2>
      {resolution && (
        <div className="order-note">
          <h3>{t.bases[resolution.basis]}</h3>
          <strong>{remedyText(texts, resolution)}</strong>
          {resolution.note && <p className="order-text">{resolution.note}</p>}
        </div>
      )}
      {!resolution && status !== 'under_review' && <p>{status === 'withdrawn' ? t.withdrawn : t.notYet}</p>}
      {dispute.chargeback_open && <p>{texts.disputes.chargeback}</p>}
      {deadline_at && (
        <p className="next-deadline quiet">
          <Icon name="clock" />
          {textOf(texts.disputes.atDeadline, status)} {formatMoment(deadline_at)}
        </p>
      )}
      {status === 'under_review' && (
        <MoneyActions subject={id} actions={{ resolve_dispute: decide }} only="resolve_dispute" />
      )}
    </section>
  );
}
