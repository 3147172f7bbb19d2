/** All invoices and credit notes of one month. */
import { useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { csvSeparator, DownloadLink } from '../office/download';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { BackLink, Load } from '../ui/page';
import { usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';
import { formatMonth, InvoiceTable, isMonth } from './invoice_parts';

export default function InvoicedMonth() {
  const { accounting: t, desks } = useToolTexts();
  const { month = '' } = useParams();
  const query = usePages(['invoices of a month', month], (cursor) =>
    bodyOf(api.GET('/v1/admin/invoices', { params: { query: { month, cursor, limit: 50 } } })),
  );
  return (
    <StaffPage
      title={isMonth(month) ? t.invoices.ofMonth({ month: formatMonth(month) }) : t.invoices.title}
      above={<BackLink to="/staff/books" name={desks.nav.books} />}
    >
      <Load query={query}>
        {(invoices) => (
          <div className="accounting">
            <div className="buttons">
              <DownloadLink href={`/v1/admin/invoices.csv?month=${month}&separator=${csvSeparator()}`}>
                {t.csv}
              </DownloadLink>
            </div>
            <InvoiceTable invoices={invoices} isForStaff showsCustomers />
          </div>
        )}
      </Load>
      <More query={query} />
    </StaffPage>
  );
}
