/** A payment that the buyer must confirm at the bank. `onChange` loads the checkout again. */
import { useQuery, useQueryClient } from '@tanstack/react-query';

import { api, bodyOf, keyed } from '../api/client';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';

const focus = (element: HTMLElement | null) => element?.focus();

export function SecondStep({ id, onChange }: { id: string; onChange: () => Promise<void> }) {
  const t = useTexts().checkout.secondStep;
  const client = useQueryClient();
  const path = { id };
  const query = useQuery({
    queryKey: ['payment', id],
    queryFn: () => bodyOf(api.GET('/v1/payments/{id}', { params: { path } })),
  });
  const confirm = useAction(async () => {
    await bodyOf(api.POST('/v1/payments/{id}/confirm', { params: { path, header: keyed }, body: {} }));
    await onChange();
    void client.invalidateQueries({ queryKey: ['cart'] });
    void client.invalidateQueries({ queryKey: ['orders'] });
  });
  const cancel = useAction(async () => {
    await bodyOf(api.POST('/v1/payments/{id}/cancel', { params: { path }, body: {} }));
    await onChange();
  });
  return (
    <Load query={query} ghost={<Loading shape="block" count={1} />}>
      {({ amount, next_action: action }) => (
        <div className="second-step">
          <h2 ref={focus} tabIndex={-1}>
            {t.title}
          </h2>
          <p>{t.text({ price: formatMoney(amount) })}</p>
          <div className="second-step-actions">
            {action?.url && (
              <a className="button primary" href={action.url}>
                {t.toBank}
              </a>
            )}
            <Button
              kind={action?.url ? 'secondary' : 'primary'}
              onPress={() => confirm.run()}
              isPending={confirm.isPending}
            >
              {action?.url ? t.confirmed : t.confirm}
            </Button>
            <Button onPress={() => cancel.run()} isPending={cancel.isPending}>
              {t.otherCard}
            </Button>
          </div>
          <ProblemNote error={confirm.error ?? cancel.error} />
        </div>
      )}
    </Load>
  );
}
