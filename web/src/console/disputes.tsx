import './disputes.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';

import type { components } from '../api/schema';
import type { Dispute, Order, StatementPage } from '../api/types';
import { formatMoney, type Money, parseMoney } from '../texts/format';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { call, fetchFile, queryClient, useAdmin } from './admin';
import { Alert, utcTime, withFields, words } from './parts';

const remedy = (one: { outcome: string; amount?: Money | null }) =>
  words(one.outcome) + (one.amount ? ` ${formatMoney(one.amount)}` : '');
const parcel = (one: Order['fulfilment']['shipment']) =>
  one ? `${one.carrier} ${one.tracking_number ?? ''}` : 'no parcel';

function Lines({ title, lines }: { title: string; lines: ReactNode[] }) {
  return (
    <section className="panel">
      <h2>{title}</h2>
      <ul className="statements">
        {(lines.length ? lines : ['None']).map((line, index) => line && <li key={index}>{line}</li>)}
      </ul>
    </section>
  );
}

/** An image cannot send the admin token, so the photo is fetched. */
function Photo({ path }: { path: string }) {
  const [url, setUrl] = useState<string | null>();
  useEffect(() => {
    const loaded = fetchFile(path.replace('/v1/', '/admin/')).then(URL.createObjectURL, () => null);
    void loaded.then(setUrl);
    return () => void loaded.then((made) => made && URL.revokeObjectURL(made));
  }, [path]);
  if (!url) return <span>{url === null && 'This photo cannot be read.'}</span>;
  return (
    <a href={url} target="_blank" rel="noreferrer">
      <img src={url} alt="Open in full size" />
    </a>
  );
}

const withPhotos = (text: string | null, paths: string[]) =>
  (text || paths.length > 0) && (
    <>
      {text}
      <div className="dispute-photos">
        {paths.map((path) => (
          <Photo key={path} path={path} />
        ))}
      </div>
    </>
  );

type SoldItem = components['schemas']['sold_item'];

const itemLines = ({ category, condition, fields, description, pictures }: SoldItem) => [
  `Category: ${category}; condition: ${words(condition)}`,
  Object.entries(fields)
    .map(([name, value]) => `${words(name)}: ${String(value)}`)
    .join('; '),
  withPhotos(description, pictures),
];

export function DisputeList() {
  const { data, error } = useAdmin<{ data: Dispute[]; page: { has_more: boolean } }>('/admin/disputes?limit=100', 3000);
  const links = data?.data
    .filter((one) => one.status === 'under_review')
    .map(({ id, title, amount, deadline_at: due }) => (
      <a href={`#disputes/${id}`}>
        {title}, {formatMoney(amount)}
        {due && `, ${Date.parse(due) < Date.now() ? 'overdue since' : 'due'} ${utcTime(due)}`}
      </a>
    ));
  return (
    <>
      <h1>Disputes</h1>
      <Alert error={error} />
      {links && <Lines title={data?.page.has_more ? 'The 100 most urgent' : 'To decide'} lines={links} />}
    </>
  );
}

async function loadStatements(path: string, cursor?: string | null): Promise<ReactNode[]> {
  const { data, page } = await call<StatementPage>(`${path}?limit=100${cursor ? `&cursor=${cursor}` : ''}`);
  const lines = data.map<ReactNode>((one) =>
    withPhotos(`${utcTime(one.created_at)}, ${one.by}${one.from_chat ? ' in the chat' : ''}: ${one.text}`, one.photos),
  );
  return page.has_more ? lines.concat(await loadStatements(path, page.next_cursor)) : lines;
}

async function loadDispute(path: string) {
  const dispute = await call<Dispute>(path);
  return {
    dispute,
    order: await call<Order>(`/admin/orders/${dispute.order_id}`),
    // A cluster of an older data format has no such list.
    items: await call<{ data: SoldItem[] }>(`/admin/orders/${dispute.order_id}/items`).catch((error: Error) => error),
    messages: await loadStatements(`${path}/messages`),
    evidence: await loadStatements(`${path}/evidence`),
  };
}

function DecisionForm({ dispute: { id, version, amount: disputed } }: { dispute: Dispute }) {
  const decide = useAction(async ({ outcome, part, note, final }: Record<string, string>) => {
    const amount = part ? parseMoney(part, disputed.currency) : null;
    if (amount === undefined) throw new Error('Write the amount like 12.50.');
    const headers = { 'Idempotency-Key': `console-${version}`, 'If-Match': `"v${version}"` };
    await call(`/admin/disputes/${id}/resolve`, 'POST', { outcome, amount, note, final: !!final }, headers);
    await queryClient.invalidateQueries();
  });
  return (
    <form className="panel fields" onSubmit={withFields(decide.run)}>
      <h2>Decide</h2>
      <label>
        Outcome
        <select name="outcome" required>
          <option value="">Choose</option>
          <option value="refund_full">Full refund</option>
          <option value="refund_partial">Partial refund</option>
          <option value="return_then_refund">Refund after a return</option>
          <option value="release">The seller keeps the money</option>
        </select>
      </label>
      <label>
        Amount of a partial refund <input name="part" inputMode="decimal" />
      </label>
      <label>
        Reasons, shown to both sides <textarea name="note" rows={4} required />
      </label>
      <label>
        <input name="final" type="checkbox" /> Exclude an appeal
      </label>
      <Alert error={decide.error} />
      <Button kind="primary" type="submit" isPending={decide.isPending}>
        Decide
      </Button>
    </form>
  );
}

export function DisputePage({ id }: { id: string }) {
  const path = `/admin/disputes/${id}`;
  // A decision applies only to the version that the operator has read, so the page never updates by itself.
  const { data, error } = useQuery({
    queryKey: [path],
    queryFn: () => loadDispute(path),
    staleTime: Infinity,
    gcTime: 0,
  });
  if (!data) return <Alert error={error} />;
  const { dispute, order, items } = data;
  return (
    <>
      <h1>{dispute.title}</h1>
      <Alert error={error} />
      <div className="panels wide">
        <div className="panel-column">
          <Lines
            title="Dispute"
            lines={[
              `Status: ${words(dispute.status)}`,
              `Buyer: ${dispute.buyer.display_name}; seller: ${dispute.seller.display_name}`,
              `Opened ${utcTime(dispute.opened_at)} by ${dispute.opened_by}: ${words(dispute.reason)}`,
              withPhotos(dispute.description, dispute.photos),
              `In dispute: ${formatMoney(dispute.amount)}; wanted: ${words(dispute.desired_outcome ?? 'not stated')}`,
              dispute.resolution && `Decision: ${remedy(dispute.resolution)}. ${dispute.resolution.note ?? ''}`,
            ]}
          />
          <Lines
            title="Order"
            lines={[
              <a href={`#entities/${order.id}`}>{order.id}</a>,
              `Payment: ${words(order.payment_status)}`,
              ...order.lines.map((line) => `${line.quantity} × ${line.title}, ${formatMoney(line.paid)}`),
              `Delivery: ${order.fulfilment.method}, ${parcel(order.fulfilment.shipment)}`,
              order.return &&
                withPhotos(
                  `Return: ${parcel(order.return.shipment)}. ${order.return.reason ?? ''}`,
                  order.return.photos,
                ),
              order.return?.rejection && `Return rejected: ${order.return.rejection}`,
            ]}
          />
          {items instanceof Error ? (
            <Alert error={items} />
          ) : (
            items.data.map((one) => <Lines key={one.line_id} title={`As sold: ${one.title}`} lines={itemLines(one)} />)
          )}
          <Lines title="Proposals" lines={dispute.proposals.map((one) => `${one.by}: ${remedy(one)}`)} />
          <Lines title="Messages" lines={data.messages} />
          <Lines title="Evidence" lines={data.evidence} />
        </div>
        {dispute.allowed_actions.includes('resolve') && <DecisionForm dispute={dispute} />}
      </div>
    </>
  );
}
