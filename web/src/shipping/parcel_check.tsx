/** Asks the carrier about the parcels of a checkout, and asks the buyer for the parts that the carrier lacks. */
import { useQueries } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import type { Address, Checkout } from '../api/types';
import { textOf, type Texts, useTexts } from '../texts/language';
import { carrierFields, partOfField } from '../ui/forms/address_form';
import { Field, Form } from '../ui/forms/form';
import { ProblemNote } from '../ui/problem';

export const labelledShipments = ({ shipments }: Checkout) =>
  shipments.filter(({ parcel, method }) => parcel && method === 'standard');

export type ParcelChecks = ReturnType<typeof useParcelChecks>;

/** Checks a parcel once for each choice. A check that fails refuses nothing. */
export function useParcelChecks(checkout: Checkout) {
  const { id, address, allowed_actions } = checkout;
  const parcels = address ? labelledShipments(checkout) : [];
  const checks = useQueries({
    queries: parcels.map(({ seller_id, pickup_point }) => ({
      queryKey: ['parcel check', seller_id, id, address, pickup_point?.id],
      queryFn: () => bodyOf(api.GET('/v1/checkouts/{id}/parcels/{seller_id}', { params: { path: { id, seller_id } } })),
      enabled: allowed_actions.includes('update'),
      staleTime: Infinity,
      gcTime: 0,
      retry: false,
    })),
  });
  const first = checks.findIndex(({ data }) => data?.status === 'refused');
  return {
    isPending: checks.some(({ isPending }) => isPending),
    // The parcels share one address, so a correction for the first may also serve the others.
    refused: first < 0 ? undefined : { seller: parcels[first]!.seller_id, field: checks[first]!.data?.field },
  };
}

export const isParcelRefusal = (error: unknown): boolean =>
  error instanceof Problem && error.meta.reason === 'parcel_refused';

/** Shows the refusal of a payment as the result of the check, which the carrier may have left unanswered. */
export function noteParcelRefusal({ meta }: Problem) {
  queryClient.setQueriesData({ queryKey: ['parcel check', meta.seller_id] }, { status: 'refused', field: meta.field });
}

/** Without a field, no service takes the parcel. */
export const refusalText = (t: Texts, field?: string | null): string =>
  field ? (textOf(t.parcelCheck.fields, field) ?? t.parcelCheck.fields.address) : t.parcelCheck.noService;

interface RefusalProps {
  field?: string | null;
  address: Omit<Address, 'id'>;
  onCorrect: (address: Omit<Address, 'id'>) => Promise<unknown>;
}

export function ParcelRefusal({ field, address, onCorrect }: RefusalProps) {
  const t = useTexts();
  const part = partOfField(field);
  const isAskedAlone = part === 'line1' || part === 'phone' || part === 'post_number';
  return (
    <>
      <ProblemNote>
        <p>{refusalText(t, field)}</p>
        {field === 'email' && <Link to="/account">{t.parcelCheck.toAccount}</Link>}
      </ProblemNote>
      {isAskedAlone && (
        <Form key={part} submit={t.actions.save} onSubmit={(values) => onCorrect({ ...address, ...values })}>
          <Field name={part} {...carrierFields(t)[part]} defaultValue={address[part] ?? ''} />
        </Form>
      )}
    </>
  );
}
