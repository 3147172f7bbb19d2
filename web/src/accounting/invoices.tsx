/** The invoices and credit notes of one person, for that person or an administrator. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { useTexts } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { BackLink, Load, Page } from '../ui/page';
import { invoicesQuery, InvoiceTable } from './invoice_parts';

export default function Invoices() {
  const { nav } = useTexts();
  const { accounting: t, desks } = useToolTexts();
  const { id } = useParams();
  const query = useQuery(invoicesQuery(id));
  const above = id ? (
    <BackLink to="/staff/books" name={desks.nav.books} />
  ) : (
    <BackLink to="/account" name={nav.account} />
  );
  return (
    <Page title={t.invoices.title} width="medium" above={above}>
      <div className="accounting">
        <p className="quiet">{id ? query.data?.data[0]?.customer.name : t.invoices.introduction}</p>
        <Load query={query}>{({ data }) => <InvoiceTable invoices={data} isForStaff={!!id} />}</Load>
      </div>
    </Page>
  );
}
