/** The sections of the books with the VAT records, and with the VAT numbers of businesses. */
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useAction } from '../ui/action';
import type { components } from '../api/schema';
import { useStorefront } from '../market/storefront';
import { csvSeparator, DownloadLink } from '../office/download';
import { Status } from '../office/table';
import { countryName, formatDate } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Button } from '../ui/button';
import { Select } from '../ui/forms/select';
import { More } from '../ui/more';
import { Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { usePages } from '../ui/rows';

type Listed = components['schemas']['user_listed_business'];

const YEARS_KEPT = 10;

export function VatRecords() {
  const { vat: t, tax } = useToolTexts();
  const isOn = useStorefront().duties.vat_records?.on;
  const [thisYear] = useState(() => new Date().getUTCFullYear());
  const [year, setYear] = useState(`${thisYear}`);
  const years = Array.from({ length: YEARS_KEPT + 1 }, (_, n) => `${thisYear - n}`);
  return (
    <section>
      <h2>{t.records}</h2>
      <p className="quiet">
        {isOn ? t.recordsIntro : t.recordsOff} {!isOn && <Link to="/owner/duties">{tax.report.duties}</Link>}
      </p>
      <div className="journal-period">
        <Select
          name="year"
          label={tax.report.year}
          choices={years.map((id) => ({ id, name: id }))}
          value={year}
          onChange={setYear}
        />
      </div>
      <div className="buttons">
        <DownloadLink href={`/v1/admin/vat-records.csv?year=${year}&separator=${csvSeparator()}`}>
          {t.download}
        </DownloadLink>
      </div>
    </section>
  );
}

export function VatNumbers() {
  const t = useToolTexts().vat;
  const query = usePages(['vat numbers'], (cursor) =>
    bodyOf(api.GET('/v1/admin/vat-numbers', { params: { query: { cursor } } })),
  );
  return (
    <section>
      <h2>{t.numbers}</h2>
      <p className="quiet">{t.numbersIntro}</p>
      <Load query={query}>
        {(all) =>
          all.length === 0 ? (
            <p>{t.noBusinesses}</p>
          ) : (
            <ul className="vat-numbers">
              {all.map((one) => (
                <Business key={`${one.seller_id} ${one.declaration}`} listed={one} />
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </section>
  );
}

function Business({ listed }: { listed: Listed }) {
  const t = useToolTexts().vat;
  // The list is not loaded again, because the row would move to its end.
  const [changed, setChanged] = useState<Listed>();
  const { seller_id: id, declaration, business } = changed ?? listed;
  const confirmedAt = business.vat_confirmed_at;
  const toggle = useAction(async () => {
    const body = { declaration, is_valid: !confirmedAt };
    setChanged(await bodyOf(api.PUT('/v1/admin/users/{id}/vat-confirmation', { params: { path: { id } }, body })));
  });
  return (
    <li>
      <div>
        <Link id={id} to={`/staff/people/${id}`}>
          {business.name}
        </Link>
        <p className="quiet">{[...business.address.split('\n'), countryName(business.country)].join(', ')}</p>
        <p>
          <strong>{business.vat_number}</strong>{' '}
          {confirmedAt ? (
            <Status tone="good">{t.confirmed({ date: formatDate(confirmedAt) })}</Status>
          ) : (
            <Status tone="waiting">{business.vat_number ? t.unconfirmed : t.missing}</Status>
          )}
        </p>
        <ProblemNote error={toggle.error} />
      </div>
      {business.vat_number && (
        <Button aria-describedby={id} isPending={toggle.isPending} onPress={() => toggle.run()}>
          {confirmedAt ? t.takeBack : t.confirm}
        </Button>
      )}
    </li>
  );
}
