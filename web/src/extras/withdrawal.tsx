/** A private seller's withdrawal from an extra. It has the wording and the two steps of trade/order_withdrawal.tsx. */
import '../ui/next_step.css';

import { useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { formatDeadline, formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Fact, formatMoment } from '../trade/order_facts';
import { Button } from '../ui/button';
import { Form } from '../ui/forms/form';
import { type Extra, extraName } from './names';

export function ExtraWithdrawal({ extra }: { extra: Extra }) {
  const t = useToolTexts();
  const me = useMe();
  const heading = useRef<HTMLHeadingElement>(null);
  const [isOpen, setOpen] = useState(false);
  const params = { path: { id: extra.id } };
  const terms = useQuery({
    queryKey: ['extra', extra.id, 'withdrawal', extra.status],
    queryFn: () => bodyOf(api.GET('/v1/extras/{id}/withdrawal', { params })),
    enabled: useStorefront().duties.seller_kinds.on,
    staleTime: 0,
  }).data;
  if (!terms?.is_possible && !terms?.withdrawn_at) return null;
  function show(open: boolean) {
    setOpen(open);
    heading.current?.focus(); // the button that has the focus disappears
  }
  async function confirm() {
    await bodyOf(api.POST('/v1/extras/{id}/withdrawal', { params, body: {} })).finally(() => reload('extra'));
  }
  return (
    <section className="next-step withdrawal">
      <h2 ref={heading} tabIndex={-1}>
        {t.withdrawal.title}
      </h2>
      {terms.withdrawn_at ? (
        <p role="status">{t.withdrawal.declared({ date: formatMoment(terms.withdrawn_at) })}</p>
      ) : isOpen ? (
        <Form
          label={t.withdrawal.title}
          submit={t.withdrawal.confirm}
          onSubmit={confirm}
          actions={<Button onPress={() => show(false)}>{t.orders.notNow}</Button>}
        >
          <dl className="totals">
            <Fact name={t.orders.buyer}>{me?.display_name}</Fact>
            <Fact name={t.orders.order}>{extraName(t, extra)}</Fact>
            <Fact name={t.withdrawal.receiptTo}>{me?.email}</Fact>
          </dl>
          <p className="quiet">{t.extras.withdrawalEffect({ amount: formatMoney(terms.refund) })}</p>
        </Form>
      ) : (
        <>
          <p>{t.withdrawal.until({ date: formatDeadline(terms.possible_until) })}</p>
          <Button onPress={() => show(true)}>{t.withdrawal.start}</Button>
          <Link to="/withdrawal">{t.contract.instructions}</Link>
        </>
      )}
    </section>
  );
}
