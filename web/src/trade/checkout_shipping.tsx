/** The part of the checkout in which the buyer chooses how and where the items arrive. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { api, bodyOf, Problem } from '../api/client';
import type { Address, Checkout, CheckoutUpdate } from '../api/types';
import { addressInOneLine } from '../market/address_format';
import { offeredCountries } from '../market/countries';
import { PickupPointPicker } from '../shipping/pickup_point_picker';
import { countryName, formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { addressesQuery, AddressForm } from '../ui/forms/address_form';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';

/** While such a change is under way, the total may be about to change, so the buyer cannot pay. */
export const shippingMutation = { mutationKey: ['shipping'] };

export function Shipping({ checkout, onChange }: { checkout: Checkout; onChange: (next: Checkout) => void }) {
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
  const labelled = shipments.filter(({ parcel, method }) => parcel && method === 'standard');
  const unserved = error instanceof Problem && error.code === 'delivery_unavailable' ? error.meta : undefined;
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
      {shipments.some(({ method }) => method !== 'pickup') && <AddressChoice checkout={checkout} update={mutate} />}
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
          <div key={seller_id} className="destination">
            {labelled.length > 1 && <strong>{t.cart.from({ name: nameOf(seller_id) })}</strong>}
            <PickupPointPicker
              address={address}
              value={pickup_point ?? undefined}
              onChange={(point) => mutateAsync({ shipments: [{ seller_id, method: 'standard', pickup_point: point }] })}
            />
          </div>
        ))}
    </>
  );
}

const withoutId = ({ id: _, ...address }: Address) => address;

const inOfferedCountries = (all: Address[]) => all.filter(({ country }) => offeredCountries().includes(country));

function AddressChoice({ checkout, update }: { checkout: Checkout; update: (body: CheckoutUpdate) => void }) {
  const t = useTexts();
  const query = useQuery({ ...addressesQuery, select: inOfferedCountries });
  const [wantsToAdd, setAdding] = useState<boolean>();
  const isAdding = wantsToAdd ?? (query.data?.length === 0 && !checkout.address);
  const suggested = checkout.address ? undefined : query.data?.[0];
  useEffect(() => {
    if (suggested) update({ address: withoutId(suggested) });
  }, [suggested, update]);
  async function finishAdding(saved?: Address) {
    if (saved) update({ address: withoutId(saved) });
    await query.refetch();
    setAdding(false);
  }
  if (isAdding) return <AddressForm onDone={finishAdding} />;
  return (
    <Load query={query} ghost={<Loading count={1} />}>
      {(addresses) => (
        <>
          {addresses.length === 0 ? (
            checkout.requirements.includes('address') && <p>{t.shipping.needsAddress}</p>
          ) : (
            <RadioGroup
              className="methods"
              value={JSON.stringify(checkout.address)}
              onChange={(address) => update({ address: JSON.parse(address) })}
            >
              <Label>{t.shipping.sendTo}</Label>
              {addresses.map((one) => (
                <Radio key={one.id} value={JSON.stringify(withoutId(one))}>
                  <strong>{one.name}</strong>
                  <span className="quiet">{addressInOneLine(one)}</span>
                </Radio>
              ))}
            </RadioGroup>
          )}
          <Button onPress={() => setAdding(true)}>{t.account.addAddress}</Button>
        </>
      )}
    </Load>
  );
}
