/** The part of the checkout in which the buyer chooses how and where the items arrive. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { api, bodyOf, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import type { Address, Checkout, CheckoutUpdate } from '../api/types';
import { addressInOneLine, lacksHouseNumber } from '../market/address_format';
import { offeredCountries } from '../market/countries';
import { labelledShipments, type ParcelChecks, ParcelRefusal } from '../shipping/parcel_check';
import { PickupPointPicker } from '../shipping/pickup_point_picker';
import { countryName, formatMoney } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { addressesQuery, AddressForm, saveAddress } from '../ui/forms/address_form';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { TooHeavyNote } from './too_heavy';

/** While such a change is under way, the total may be about to change, so the buyer cannot pay. */
export const shippingMutation = { mutationKey: ['shipping'] };

/** Says why the delivery does not allow the payment yet. */
export function deliveryObstacle(t: Texts, checkout: Checkout, checks: ParcelChecks, isEditing: boolean) {
  if (isEditing) return t.parcelCheck.saveFirst;
  if (checkout.requirements.length > 0) return t.parcelCheck.addressFirst;
  if (checks.refused) return t.parcelCheck.correctFirst;
  if (checks.isPending) return t.parcelCheck.checking;
}

interface ShippingProps {
  checkout: Checkout;
  checks: ParcelChecks;
  onChange: (next: Checkout) => void;
  /** Reports whether the form of an address is open. A payment would not use what is typed there. */
  onEdit: (isEditing: boolean) => void;
}

export function Shipping({ checkout, checks: { refused }, onChange, onEdit }: ShippingProps) {
  const t = useTexts();
  const { mutate, mutateAsync, isPending, error } = useMutation({
    ...shippingMutation,
    scope: { id: checkout.id }, // one change after the other
    mutationFn: async (body: CheckoutUpdate) =>
      onChange(await bodyOf(api.PATCH('/v1/checkouts/{id}', { params: { path: { id: checkout.id } }, body }))),
  });
  const { shipments, address } = checkout;
  const names = new Map(checkout.lines.map(({ seller }) => [seller.id, seller.display_name]));
  const nameOf = (seller: unknown) => names.get(String(seller)) ?? '';
  const arranging = [...names.keys()].filter((id) => !shipments.some(({ seller_id }) => seller_id === id));
  const labelled = labelledShipments(checkout);
  const unserved = error instanceof Problem && error.code === 'delivery_unavailable' ? error.meta : undefined;
  const refusedParcel = useRef<HTMLDivElement>(null);
  /** The saved address gets the correction, too, so that the next purchase does not ask again. */
  async function correct(corrected: Omit<Address, 'id'>) {
    const saved = findSaved(await queryClient.ensureQueryData(addressesQuery), checkout);
    if (saved) await saveAddress(saved.id, corrected);
    refusedParcel.current?.focus({ preventScroll: true }); // the form is about to go
    await mutateAsync({ address: corrected });
    await queryClient.invalidateQueries(addressesQuery);
  }
  return (
    <>
      {arranging.map((id) => (
        <p key={id} className="arranged">
          <Icon name="messages" />
          {t.shipping.arrangeWith({ name: nameOf(id) })}
        </p>
      ))}
      {shipments.map(({ seller_id, options, method }) => (
        <RadioGroup
          key={seller_id}
          className="methods"
          value={method}
          onChange={(chosen) => mutate({ shipments: [{ seller_id, method: chosen as typeof method }] })}
        >
          <Label>{t.shipping.from({ name: nameOf(seller_id) })}</Label>
          {options.every((option) => option.method === 'pickup') && (
            <TooHeavyNote
              lines={checkout.lines.filter(({ seller }) => seller.id === seller_id)}
              country={address?.country}
            />
          )}
          {options.map((option) => (
            <Radio key={option.method} value={option.method}>
              <strong>{t.shipping.methods[option.method]}</strong>
              <span className="quiet">
                {option.price.amount ? formatMoney(option.price) : t.listing.free}
                {option.method === 'pickup' && ` · ${t.shipping.pickupText}`}
              </span>
            </Radio>
          ))}
        </RadioGroup>
      ))}
      {shipments.some(({ method }) => method !== 'pickup') && (
        <AddressChoice checkout={checkout} refusedField={refused?.field} update={mutate} onEdit={onEdit} />
      )}
      {!isPending && (
        <ProblemNote error={error}>
          {unserved && (
            <>
              <p>
                {t.shipping.notTo({ name: nameOf(unserved.seller_id), country: countryName(String(unserved.country)) })}
              </p>
              <p>{t.shipping.otherAddress}</p>
            </>
          )}
        </ProblemNote>
      )}
      {address &&
        labelled.map(({ seller_id, pickup_point }) => (
          <div
            key={seller_id}
            ref={refused?.seller === seller_id ? refusedParcel : undefined}
            className="destination"
            tabIndex={-1}
          >
            {labelled.length > 1 && <strong>{t.cart.from({ name: nameOf(seller_id) })}</strong>}
            <PickupPointPicker
              address={address}
              value={pickup_point ?? undefined}
              onChange={(point) => mutateAsync({ shipments: [{ seller_id, method: 'standard', pickup_point: point }] })}
            />
            {refused?.seller === seller_id && (
              <ParcelRefusal field={refused.field} address={address} onCorrect={correct} />
            )}
          </div>
        ))}
    </>
  );
}

/** Leaves out the empty parts, too, so that two addresses can be compared as JSON. */
const withoutId = ({ id: _, ...address }: Omit<Address, 'id'> & { id?: string }) =>
  Object.fromEntries(Object.entries(address).filter(([, part]) => part !== null)) as Omit<Address, 'id'>;

const findSaved = (all: Address[], { address }: Checkout) =>
  all.find((one) => address && JSON.stringify(withoutId(one)) === JSON.stringify(withoutId(address)));

const inOfferedCountries = (all: Address[]) => all.filter(({ country }) => offeredCountries().includes(country));

interface AddressChoiceProps extends Pick<ShippingProps, 'checkout' | 'onEdit'> {
  refusedField?: string | null;
  update: (body: CheckoutUpdate) => void;
}

function AddressChoice({ checkout, refusedField, update, onEdit }: AddressChoiceProps) {
  const t = useTexts();
  const { address } = checkout;
  const query = useQuery({ ...addressesQuery, select: inOfferedCountries });
  const chosen = findSaved(query.data ?? [], checkout);
  const [wanted, setForm] = useState<'add' | 'edit' | 'none'>();
  const form = wanted ?? (query.data?.length === 0 && !address ? 'add' : 'none');
  const suggested = address ? undefined : query.data?.[0];
  useEffect(() => {
    if (suggested) update({ address: withoutId(suggested) });
  }, [suggested, update]);
  useEffect(() => {
    onEdit(form !== 'none');
    return () => onEdit(false);
  }, [form, onEdit]);
  const place = useRef<HTMLDivElement>(null);
  async function closeForm(saved?: Address) {
    if (saved) update({ address: withoutId(saved) });
    await query.refetch();
    setForm('none');
    place.current?.focus();
  }
  return (
    <div ref={place} className="destination" role="group" aria-label={t.parcelCheck.address} tabIndex={-1}>
      {form === 'add' && <AddressForm isBrief onDone={closeForm} />}
      {form === 'edit' && (
        <AddressForm address={chosen ?? address!} refusedField={refusedField} isBrief onDone={closeForm} />
      )}
      {form === 'none' && (
        <Load query={query} ghost={<Loading count={1} />}>
          {(addresses) => (
            <>
              {addresses.length === 0 ? (
                !address && <p>{t.shipping.needsAddress}</p>
              ) : (
                <RadioGroup
                  className="methods"
                  value={chosen?.id ?? null}
                  onChange={(id) => update({ address: withoutId(addresses.find((one) => one.id === id)!) })}
                >
                  <Label>{t.shipping.sendTo}</Label>
                  {addresses.map((one) => (
                    <Radio key={one.id} value={one.id}>
                      <strong>{one.name}</strong>
                      <span className="quiet">{addressInOneLine(one)}</span>
                    </Radio>
                  ))}
                </RadioGroup>
              )}
              {address && !chosen && (
                <p>
                  <strong>{address.name}</strong> <span className="quiet">{addressInOneLine(address)}</span>
                </p>
              )}
              {address && lacksHouseNumber(address) && !refusedField && <p>{t.parcelCheck.numberHint}</p>}
              <div className="buttons">
                {address && <Button onPress={() => setForm('edit')}>{t.parcelCheck.edit}</Button>}
                <Button onPress={() => setForm('add')}>{t.account.addAddress}</Button>
              </div>
            </>
          )}
        </Load>
      )}
    </div>
  );
}
