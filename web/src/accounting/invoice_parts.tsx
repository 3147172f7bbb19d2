/** The months, amounts and tables that the pages of the books share. All dates are those of UTC. */
import './books.css';

import { queryOptions } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { type Column, Table } from '../office/table';
import { formatDate, formatMoney, type Money } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';

export type Invoice = components['schemas']['accounting_invoice'];

export const isMonth = (text: string) => /^2\d{3}-(0[1-9]|1[0-2])$/.test(text);
export const formatMonth = (month: string) =>
  formatDate(`${month}-01`, { month: 'long', year: 'numeric', timeZone: 'UTC' });
export const formatDay = (time: string) => formatDate(time, { dateStyle: 'medium', timeZone: 'UTC' });

/** Day 0 is the last one of the month before. */
export function dayInMonth(month: string, monthsLater: number, day = 1): string {
  const date = new Date(`${month}-01`);
  date.setUTCMonth(date.getUTCMonth() + monthsLater, day);
  return date.toISOString().slice(0, 10);
}

/** Without a person, these are the caller's own documents. */
export const invoicesQuery = (id?: string) =>
  queryOptions({
    queryKey: ['invoices', id],
    queryFn: () =>
      id
        ? bodyOf(api.GET('/v1/admin/users/{id}/invoices', { params: { path: { id } } }))
        : bodyOf(api.GET('/v1/me/invoices')),
    staleTime: 0,
  });

/** A table has no headings on a phone, so the amount then shows its name. */
export function Named({ name, amount }: { name: string; amount: Money }) {
  return (
    <>
      <span className="on-card" aria-hidden>
        {name}{' '}
      </span>
      {formatMoney(amount)}
    </>
  );
}

export function useAmountColumns<Item>(amountsOf: (item: Item) => Pick<Invoice, 'net' | 'vat' | 'gross'> | undefined) {
  const t = useToolTexts().accounting;
  return (['net', 'vat', 'gross'] as const).map((part): Column<Item> => ({
    name: t[part],
    kind: part === 'gross' ? 'side' : 'number',
    cell: (item) => {
      const amount = amountsOf(item)?.[part];
      return amount && (part === 'gross' ? formatMoney(amount) : <Named name={t[part]} amount={amount} />);
    },
  }));
}

interface InvoiceTableProps {
  invoices: Invoice[];
  isForStaff: boolean;
  showsCustomers?: boolean;
}

export function InvoiceTable({ invoices, isForStaff, showsCustomers }: InvoiceTableProps) {
  const t = useToolTexts().accounting;
  const amounts = useAmountColumns((one: Invoice) => one);
  const folderOf = (one: Invoice) => (isForStaff ? `/staff/books/invoices/${one.customer_id}` : '/account/invoices');
  if (invoices.length === 0) return <p className="quiet">{t.invoices.none}</p>;
  return (
    <Table
      label={t.invoices.title}
      items={invoices}
      keyOf={(one) => one.number}
      columns={[
        {
          name: t.invoices.document,
          kind: 'main',
          cell: (one) => (
            <Link to={`${folderOf(one)}/${one.number}`}>
              {t.kinds[one.kind]} {one.number}
            </Link>
          ),
        },
        showsCustomers
          ? { name: t.invoice.customer, cell: (one) => one.customer.name || t.invoice.noName }
          : { name: t.month, cell: (one) => formatMonth(one.month) },
        ...amounts,
      ]}
    />
  );
}
