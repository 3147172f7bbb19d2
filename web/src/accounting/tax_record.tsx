/** The parts of a seller's tax record that several pages share. */
import './tax.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import type { components } from '../api/schema';
import { useStorefront } from '../market/storefront';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useDeclaration } from '../trade/seller_kind';

export type TaxRecord = components['schemas']['tax_record_view'];

export const taxRecordQuery = {
  queryKey: ['money', 'tax'],
  queryFn: () => bodyOf(api.GET('/v1/me/seller/tax')),
  staleTime: 0,
};

export const collectsTaxData = ({ seller_report, vat_records }: ReturnType<typeof useStorefront>['duties']) =>
  seller_report.on || !!vat_records?.on;

export function useTaxRecord() {
  const enabled = collectsTaxData(useStorefront().duties);
  return useQuery({ ...taxRecordQuery, enabled }).data?.record;
}

/** Returns the detail of the signed-in seller that the VAT records lack. */
export function useVatGap(record?: TaxRecord) {
  const { vat_records: duty, seller_kinds } = useStorefront().duties;
  const declared = useDeclaration(useMe()?.id);
  if (!duty?.on || (seller_kinds.on && declared === undefined)) return undefined;
  if (declared?.business) return duty.needs_vat_number && !declared.business.vat_number ? 'number' : undefined;
  return record?.has_vat_records && !record.has_data ? 'identity' : undefined;
}

function VatRequest({ record, hasLink }: { record?: TaxRecord; hasLink?: boolean }) {
  const t = useTexts().taxRequest;
  const gap = useVatGap(record);
  if (!gap) return null;
  return (
    <p className="tax-request">
      {t.vatGaps[gap]}
      {gap === 'number' ? <Link to="/sell/kind">{t.vatLink}</Link> : hasLink && <Link to="/sell/tax">{t.link}</Link>}
    </p>
  );
}

/** Shown while the market waits for the seller's tax data. */
export function TaxRequest({ record, hasLink }: { record?: TaxRecord; hasLink?: boolean }) {
  const t = useTexts().taxRequest;
  if (record?.status !== 'requested' && record?.status !== 'held')
    return <VatRequest record={record} hasLink={hasLink} />;
  const isHeld = record.status === 'held';
  const isOver = record.reported_years.length > 0;
  return (
    <section className="tax-request" data-held={isHeld || undefined} aria-labelledby="tax-request">
      <h2 id="tax-request">{isHeld ? t.heldTitle : t.title}</h2>
      <p>{isHeld ? t.held : t[isOver ? 'over' : 'near']({ date: formatDate(record.deadline_at!) })}</p>
      {record.is_outdated && <p>{t.outdated}</p>}
      {hasLink && (
        <Link className="button primary" to="/sell/tax">
          {t.link}
        </Link>
      )}
    </section>
  );
}

export const OwnTaxRequest = () => <TaxRequest record={useTaxRecord()} hasLink />;
