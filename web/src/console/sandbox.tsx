import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { formatMoney, type Money } from '../texts/format';
import { Button } from '../ui/button';
import { call, useCommand } from './admin';
import { Alert } from './parts';

interface Capture {
  id: string;
  checkout_id: string;
  amount: Money;
}
interface CapturePage {
  data: Capture[];
  page: { has_more: boolean; next_cursor: string };
}

const faults = [
  { name: 'Refund at the provider', route: 'refunds', body: {} },
  { name: 'Warn of fraud', route: 'fraud-warning', body: {} },
  { name: 'Open an inquiry', route: 'chargeback', body: { status: 'warning_needs_response' } },
  { name: 'Open a chargeback', route: 'chargeback', body: { status: 'needs_response' } },
  { name: 'Win it', route: 'chargeback', body: { status: 'won' } },
  { name: 'Lose it', route: 'chargeback', body: { status: 'lost' } },
];

function Payment({ id, checkout_id, amount }: Capture) {
  const command = useCommand();
  const [done, setDone] = useState('');
  return (
    <li className="panel">
      <div className="spread">
        <a href={`#entities/${checkout_id}`}>{checkout_id}</a>
        <strong>{formatMoney(amount)}</strong>
        {faults.map(({ name, route, body }) => (
          <Button
            key={name}
            onPress={() =>
              command.run([`/sandbox/payments/${id}/${route}`, 'POST', body], { onSuccess: () => setDone(name) })
            }
          >
            {name}
          </Button>
        ))}
      </div>
      {done && <p role="status">Done: {done}</p>}
      <Alert error={command.error} />
    </li>
  );
}

export function Sandbox() {
  const { data, error, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: ['captures'],
    queryFn: ({ pageParam }) => call<CapturePage>(`/sandbox/payments${pageParam && `?cursor=${pageParam}`}`),
    initialPageParam: '',
    getNextPageParam: ({ page }) => (page.has_more ? page.next_cursor : undefined),
  });
  const captures = data?.pages.flatMap((page) => page.data);
  return (
    <>
      <h1>Sandbox</h1>
      <p className="quiet">
        {captures?.length === 0 ? 'The sandbox has captured no payment.' : 'Let the payment provider take money back.'}
      </p>
      <Alert error={error} />
      <ul className="panel-column">
        {captures?.map((one) => (
          <Payment key={one.id} {...one} />
        ))}
      </ul>
      {hasNextPage && <Button onPress={fetchNextPage}>More payments</Button>}
    </>
  );
}
