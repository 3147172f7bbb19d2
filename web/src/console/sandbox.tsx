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
interface Parcel {
  shipment_id: string;
  labels: { tracking_number: string; cost: Money; status: string; scans: { kind: string }[] }[];
}
interface ListPage<Item> {
  data: Item[];
  page: { has_more: boolean; next_cursor: string };
}

function useList<Item>(path: string) {
  const { data, error, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: ['sandbox', path],
    queryFn: ({ pageParam }) => call<ListPage<Item>>(`${path}${pageParam && `?cursor=${pageParam}`}`),
    initialPageParam: '',
    getNextPageParam: ({ page }) => (page.has_more ? page.next_cursor : undefined),
  });
  return { items: data?.pages.flatMap((page) => page.data), error, hasNextPage, fetchNextPage };
}

const scans = {
  accepted: 'Accepted',
  in_transit: 'In transit',
  out_for_delivery: 'Out for delivery',
  ready_for_pickup: 'At the pick-up point',
  delivered: 'Delivered',
  delivery_failed: 'Not delivered',
  returned_to_sender: 'Returned',
};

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
      </div>
      <div className="buttons">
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

function ParcelScans({ shipment_id, labels }: Parcel) {
  const command = useCommand();
  const label = labels[labels.length - 1]!;
  return (
    <li className="panel">
      <div className="spread">
        <a href={`#entities/${shipment_id}`}>{label.tracking_number}</a>
        <strong>{label.status === 'active' ? formatMoney(label.cost) : `Label ${label.status}`}</strong>
      </div>
      <div className="buttons">
        {Object.entries(scans).map(([kind, name]) => (
          <Button
            key={kind}
            isDisabled={label.status === 'cancelled' || label.scans.some((scan) => scan.kind === kind)}
            onPress={() => command.run([`/sandbox/shipments/${shipment_id}/scans`, 'POST', { kind }])}
          >
            {name}
          </Button>
        ))}
      </div>
      <Alert error={command.error} />
    </li>
  );
}

export function Sandbox() {
  const captures = useList<Capture>('/sandbox/payments');
  const parcels = useList<Parcel>('/sandbox/shipments');
  return (
    <>
      <h1>Sandbox</h1>
      <h2>Parcels</h2>
      <p className="quiet">
        {parcels.items?.length === 0 ? 'The sandbox has sold no label.' : 'Let the carrier scan a parcel.'}
      </p>
      <Alert error={parcels.error} />
      <ul className="panel-column">
        {parcels.items?.map((one) => (
          <ParcelScans key={one.shipment_id} {...one} />
        ))}
      </ul>
      {parcels.hasNextPage && <Button onPress={parcels.fetchNextPage}>More parcels</Button>}
      <h2>Payments</h2>
      <p className="quiet">
        {captures.items?.length === 0
          ? 'The sandbox has captured no payment.'
          : 'Let the payment provider take money back.'}
      </p>
      <Alert error={captures.error} />
      <ul className="panel-column">
        {captures.items?.map((one) => (
          <Payment key={one.id} {...one} />
        ))}
      </ul>
      {captures.hasNextPage && <Button onPress={captures.fetchNextPage}>More payments</Button>}
    </>
  );
}
