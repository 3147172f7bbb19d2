/** The fields with which a side proposes an outcome, and staff decide one. */
import { useState } from 'react';

import { Problem } from '../api/client';
import type { Dispute, Remedy } from '../api/types';
import { useTexts } from '../texts/language';
import { Field } from '../ui/forms/form';
import { amountOf, OneOf } from '../ui/next_step';

export function RemedyFields() {
  const t = useTexts();
  const [outcome, setOutcome] = useState('');
  return (
    <>
      <OneOf name="outcome" label={t.disputes.solution} choices={t.disputes.outcomes} onChange={setOutcome} />
      {outcome === 'refund_partial' && <Field name="amount" label={t.orders.amount} inputMode="decimal" isRequired />}
    </>
  );
}

/** Reads the `RemedyFields`. It checks the amount, because the dispute gets a decision only after its approval. */
export function remedyIn({ outcome, amount }: Record<string, string>, { amount: whole }: Dispute) {
  const part = amount ? amountOf(amount, whole.currency) : null;
  if (part && (part.amount === 0 || part.amount >= whole.amount)) {
    const detail = 'must be more than zero and less than the amount in dispute';
    throw new Problem(422, 'validation_failed', '', [{ pointer: '/amount', code: 'out_of_range', detail }]);
  }
  return { outcome: outcome as Remedy['outcome'], amount: part };
}
