/** An invoice or credit note, made for printing. */
import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';

import { countryName, formatMoney } from '../texts/format';
import { currentLanguage, useTexts } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { Fact } from '../trade/order_facts';
import { Button } from '../ui/button';
import { BackLink, Load, Message, Page } from '../ui/page';
import { dayInMonth, formatDay, type Invoice, invoicesQuery } from './invoice_parts';

export default function InvoicePage() {
  const t = useToolTexts().accounting;
  const { id, number } = useParams();
  const query = useQuery(invoicesQuery(id));
  const found = query.data?.data.find((one) => one.number === number);
  const folder = id ? `/staff/books/invoices/${id}` : '/account/invoices';
  return (
    <Page
      title={found ? `${t.kinds[found.kind]} ${found.number}` : t.invoices.title}
      width="medium"
      above={<BackLink to={folder} name={t.invoices.title} />}
    >
      <Load query={query}>
        {() =>
          found ? <Document invoice={found} folder={folder} /> : <Message icon="warning" title={t.invoice.missing} />
        }
      </Load>
    </Page>
  );
}

function Document({ invoice, folder }: { invoice: Invoice; folder: string }) {
  const t = useToolTexts().accounting;
  const { orders } = useTexts();
  const { issuer, customer, supplied_in, corrects } = invoice;
  const rate = (invoice.vat_bp / 10_000).toLocaleString(currentLanguage(), {
    style: 'percent',
    maximumFractionDigits: 2,
  });
  return (
    <div className="accounting invoice">
      <div className="parties">
        <Party label={t.invoice.issuer} {...issuer} />
        <Party label={t.invoice.customer} {...customer} name={customer.name || t.invoice.noName} />
      </div>
      <dl className="invoice-facts">
        <Fact name={t.invoice.issued}>{formatDay(invoice.issued_at)}</Fact>
        <Fact name={t.invoice.period}>
          {formatDay(dayInMonth(supplied_in, 0))} – {formatDay(dayInMonth(supplied_in, 1, 0))}
        </Fact>
        <Fact name={t.invoice.corrects}>{corrects && <Link to={`${folder}/${corrects}`}>{corrects}</Link>}</Fact>
      </dl>
      <table>
        <thead>
          <tr>
            <th>{t.invoice.service}</th>
            <th>{t.net}</th>
          </tr>
        </thead>
        <tbody>
          {invoice.lines.map(({ fee, count, net }) => (
            <tr key={fee}>
              <td>
                {t.fees[fee]}
                <small>
                  {supplied_in === invoice.month ? t.extents[fee]({ count }) : t.extents.corrections({ count })}
                </small>
              </td>
              <td>{formatMoney(net)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <dl className="totals">
        <Fact name={t.net}>{formatMoney(invoice.net)}</Fact>
        {!invoice.reverse_charge && <Fact name={t.invoice.vatAt({ rate })}>{formatMoney(invoice.vat)}</Fact>}
        <Fact name={t.gross} isTotal>
          {formatMoney(invoice.gross)}
        </Fact>
      </dl>
      {invoice.reverse_charge && <strong>{t.invoice.reverseCharge}</strong>}
      <p>{t.invoice.settled[invoice.kind]}</p>
      <p className="quiet lines-kept">
        {issuer.note && `${issuer.note}\n`}
        {t.invoice.account({ id: invoice.customer_id })}
      </p>
      <div className="buttons">
        <Button kind="primary" onPress={() => print()}>
          {orders.print}
        </Button>
      </div>
    </div>
  );
}

interface PartyProps {
  label: string;
  name: string;
  address: string;
  country?: string;
  vat_number: string;
}

function Party({ label, name, address, country, vat_number }: PartyProps) {
  const t = useToolTexts().accounting.invoice;
  const lines = [address, country && countryName(country), vat_number && t.vatNumber({ number: vat_number })];
  return (
    <section>
      <h2>{label}</h2>
      <strong>{name}</strong>
      <p className="lines-kept">{lines.filter(Boolean).join('\n')}</p>
    </section>
  );
}
