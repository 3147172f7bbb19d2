/** The sellers with a negative balance, and the request to write a debt off. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import type { components } from '../api/schema';
import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';

export default function StaffDebts() {
  const { debts: t, staff } = useToolTexts();
  const debts = usePages(['debts'], (cursor) => bodyOf(api.GET('/v1/admin/debts', { params: { query: { cursor } } })));
  return (
    <StaffPage title={staff.debts}>
      <p>{t.introduction}</p>
      <Rows query={debts} none={t.none}>
        {(debt) => <Debt key={debt.seller_id + debt.amount.currency} {...debt} />}
      </Rows>
    </StaffPage>
  );
}

function Debt({ seller_id: id, amount }: components['schemas']['seller_debt']) {
  const { debts: t, staff, approvals, actions } = useToolTexts();
  const [isOpen, setOpen] = useState(false);
  const seller = useQuery({
    queryKey: ['debtor', id],
    queryFn: () => bodyOf(api.GET('/v1/users/{id}', { params: { path: { id } } })),
  });
  async function request({ reason }: Record<string, string>) {
    const body = { operation: 'write_off_debt' as const, subject_id: id, amount, reason: reason! };
    await bodyOf(api.POST('/v1/admin/approvals', { params: { header: keyed }, body }));
    setOpen(false);
    notify(t.requested, { to: '/staff/approvals', text: staff.approvals });
  }
  return (
    <li>
      <div className="row">
        <span className="row-text">
          <strong>{formatMoney(amount)}</strong>
          <Link to={`/staff/people/${id}`}>{seller.data?.display_name ?? id}</Link>
        </span>
        {!isOpen && <Button onPress={() => setOpen(true)}>{t.writeOff}</Button>}
      </div>
      {isOpen && (
        <Form
          submit={approvals.request}
          onSubmit={request}
          actions={<Button onPress={() => setOpen(false)}>{actions.cancel}</Button>}
        >
          <Field name="reason" label={staff.reason} maxLength={500} isRequired autoFocus />
        </Form>
      )}
    </li>
  );
}
