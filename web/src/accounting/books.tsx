/** The owner's books: the journal of a period, and the invoiced months. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { csvSeparator, DownloadLink } from '../office/download';
import { Status, Table } from '../office/table';
import { useToolTexts } from '../texts/tool_texts';
import { Field, Form } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';
import { formatMonth, useAmountColumns } from './invoice_parts';
import { ProviderFees } from './provider_fees';
import { VatNumbers, VatRecords } from './vat_records';

type Billing = components['schemas']['billing_view'];
type Month = Billing['months'][number];

export default function Books() {
  const { accounting: t, desks } = useToolTexts();
  const query = useQuery({
    queryKey: ['invoiced months'],
    queryFn: () => bodyOf(api.GET('/v1/admin/invoices/months')),
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.months.some((one) => !one.closed_at) ? 2000 : false),
  });
  return (
    <StaffPage title={desks.nav.books}>
      <div className="accounting">
        <Journal />
        <section>
          <h2>{t.invoices.title}</h2>
          <Load query={query}>
            {({ is_on, months, earlier_months }) => (
              <>
                <p className="quiet">
                  {is_on ? t.months.introduction : t.months.off} <Link to="/owner/duties">{t.months.settings}</Link>
                </p>
                {months.length > 0 && <Months months={months} />}
                {earlier_months.length > 0 && <EarlierMonths months={earlier_months} onAdded={query.refetch} />}
              </>
            )}
          </Load>
        </section>
        <VatRecords />
        <VatNumbers />
      </div>
    </StaffPage>
  );
}

function Journal() {
  const t = useToolTexts().accounting;
  const [address] = useSearchParams();
  const [today] = useState(() => new Date().toISOString().slice(0, 10));
  const [from, setFrom] = useState(address.get('from') ?? `${today.slice(0, 4)}-01-01`);
  const [to, setTo] = useState(address.get('to') ?? today);
  const isValid = [from, to].every((day) => /^(2\d{3}-\d\d-\d\d)?$/.test(day)) && from <= (to || today);
  const period = new URLSearchParams({ from, to, vat: 'separate' }).toString();
  return (
    <section>
      <h2>{t.journal.title}</h2>
      <p className="quiet">{t.journal.introduction}</p>
      <div className="journal-period">
        <Field type="date" label={t.journal.from} value={from} onChange={setFrom} />
        <Field type="date" label={t.journal.to} value={to} onChange={setTo} />
      </div>
      {isValid && <ProviderFees from={from} to={to} currency={address.get('currency') ?? undefined} />}
      {isValid ? (
        <div className="buttons">
          <DownloadLink href={`/v1/admin/journal.csv?${period}&separator=${csvSeparator()}`}>{t.csv}</DownloadLink>
          <DownloadLink href={`/v1/admin/journal.hledger?${period}`}>{t.journal.hledger}</DownloadLink>
        </div>
      ) : (
        <ProblemNote>{t.journal.wrongPeriod}</ProblemNote>
      )}
    </section>
  );
}

interface MonthRow {
  month: Month;
  total?: Month['totals'][number];
}

function Months({ months }: { months: Month[] }) {
  const t = useToolTexts().accounting;
  const amounts = useAmountColumns((row: MonthRow) => row.total);
  const rows = months.flatMap((month): MonthRow[] =>
    month.closed_at && month.totals.length > 0 ? month.totals.map((total) => ({ month, total })) : [{ month }],
  );
  function describe({ month, total }: MonthRow) {
    if (!month.closed_at) return <Status tone="waiting">{t.months.closing}</Status>;
    const counts = [t.months.invoices({ count: total?.invoices ?? 0 })];
    if (total?.credit_notes) counts.push(t.months.creditNotes({ count: total.credit_notes }));
    return counts.join(', ');
  }
  return (
    <Table
      label={t.invoices.title}
      items={rows}
      keyOf={({ month, total }) => `${month.month} ${total?.gross.currency}`}
      columns={[
        {
          name: t.month,
          kind: 'main',
          cell: (row) => (
            <>
              <Link to={`/staff/books/months/${row.month.month}`}>{formatMonth(row.month.month)}</Link>
              <small>{describe(row)}</small>
            </>
          ),
        },
        ...amounts,
      ]}
    />
  );
}

function EarlierMonths({ months, onAdded }: { months: string[]; onAdded: () => Promise<unknown> }) {
  const t = useToolTexts().accounting.earlier;
  async function add({ from = '' }: Record<string, string>) {
    await bodyOf(api.POST('/v1/admin/invoices/months', { body: { from } }));
    await onAdded();
  }
  return (
    <details>
      <summary>{t.title}</summary>
      <Form submit={t.submit} onSubmit={add}>
        <p>{t.explanation}</p>
        <Select label={t.from} name="from" isRequired choices={months.map((id) => ({ id, name: formatMonth(id) }))} />
      </Form>
    </details>
  );
}
