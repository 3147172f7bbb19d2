/** The parts of a seller's tax record that several pages share. */
import './tax.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { useStorefront } from '../market/storefront';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';

export type TaxRecord = components['schemas']['tax_record_view'];

export const taxRecordQuery = {
  queryKey: ['money', 'tax'],
  queryFn: () => bodyOf(api.GET('/v1/me/seller/tax')),
  staleTime: 0,
};

export function useTaxRecord() {
  const enabled = useStorefront().duties.seller_report.on;
  return useQuery({ ...taxRecordQuery, enabled }).data?.record;
}

/** Shown while the market waits for the seller's tax data. */
export function TaxRequest({ record, hasLink }: { record?: TaxRecord; hasLink?: boolean }) {
  const t = useTexts().taxRequest;
  if (record?.status !== 'requested' && record?.status !== 'held') return null;
  const isHeld = record.status === 'held';
  const isOver = record.reported_years.length > 0;
  return (
    <section className="tax-request" data-held={isHeld || undefined} aria-labelledby="tax-request">
      <h2 id="tax-request">{isHeld ? t.heldTitle : t.title}</h2>
      <p>{isHeld ? t.held : t[isOver ? 'over' : 'near']({ date: formatDate(record.deadline_at!) })}</p>
      {hasLink && (
        <Link className="button primary" to="/sell/tax">
          {t.link}
        </Link>
      )}
    </section>
  );
}

export const OwnTaxRequest = () => <TaxRequest record={useTaxRecord()} hasLink />;
