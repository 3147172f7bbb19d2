/** Shows an id to staff by its name, as a link to its page. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { listingQuery, personQuery } from '../../api/queries';
import { formatMoney } from '../../texts/format';
import type { ToolTexts } from '../../texts/keys';
import { textOf } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { orderNumber } from '../../trade/order_facts';
import { type Approval, readApproval, staffDisputeQuery } from './queries';

interface SubjectProps {
  id: string;
  /** Leaves out the kind, such as "Order", for a sentence that names it. */
  isBare?: boolean;
}

/** These entities have the id of their account, with another prefix. */
const ofAccount = ['usr', 'bal', 'pacc', 'del'];
const once = { staleTime: 60_000, retry: false };

function pageOf(kind: string, id: string): string | undefined {
  const pages: Record<string, string> = {
    ord: `/staff/orders/${id}`,
    dsp: `/staff/disputes/${id}`,
    lst: `/listings/${id}`,
    case: `/staff/cases/${id}`,
    pay: `/staff/payments/${id}`,
    pout: `/staff/payouts/${id}`,
    shp: `/staff/shipments/${id}`,
    tkt: `/staff/tickets/${id}`,
  };
  return pages[kind];
}

export function Subject({ id, isBare }: SubjectProps) {
  const t = useToolTexts().desks;
  const [kind = '', rest] = id.split('_');
  const dispute = useQuery({ ...staffDisputeQuery(id), ...once, enabled: kind === 'dsp' }).data;
  const listing = useQuery({ ...listingQuery(id), ...once, enabled: kind === 'lst' }).data;
  if (ofAccount.includes(kind)) return <Person id={`usr_${rest}`} />;
  if (id === 'books') return <Link to="/staff/money">{t.kinds.bks}</Link>;
  if (kind === 'apr') return <Request id={id} />;
  const title = (dispute ?? listing)?.title;
  const name = title ? t.quoted({ title }) : orderNumber(id);
  const kindName = textOf(t.kinds, kind);
  const text = isBare ? name : kindName ? `${kindName} ${name}` : id;
  const to = pageOf(kind, id);
  return to ? <Link to={to}>{text}</Link> : text;
}

function Person({ id }: { id: string }) {
  const t = useToolTexts().desks;
  const { data, isPending } = useQuery({ ...personQuery(id), ...once });
  const name = isPending ? '…' : data?.display_name || t.unknownPerson({ number: orderNumber(id) });
  return <Link to={`/staff/people/${id}`}>{name}</Link>;
}

export const requestTitle = (t: ToolTexts, { operation, outcome, amount, difference }: Approval) =>
  [
    t.approvals.operations[operation],
    outcome && t.disputes.outcomes[outcome],
    amount && formatMoney(amount),
    difference && formatMoney(difference),
  ]
    .filter(Boolean)
    .join(' · ');

function Request({ id }: { id: string }) {
  const t = useToolTexts();
  const request = useQuery({ queryKey: ['desk', id], queryFn: () => readApproval(id), ...once }).data;
  if (!request) return orderNumber(id);
  return (
    <>
      {requestTitle(t, request)} · <Subject id={request.subject_id} />
    </>
  );
}

/** The page from which a person has written to support. Staff have their own pages for orders and disputes. */
export function PageOfTicket({ page }: { page: string }) {
  const id = /^\/(?:orders|disputes)\/((?:ord|dsp)_\w+)/.exec(page)?.[1];
  return id ? <Subject id={id} /> : <Link to={page}>{page}</Link>;
}
