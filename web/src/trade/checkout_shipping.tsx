/** The part of the checkout in which the buyer chooses how and where the items arrive. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { api, bodyOf } from '../api/client';
import type { Address, Checkout, CheckoutUpdate } from '../api/types';
import { addressInOneLine } from '../market/address_format';
import { offeredCountries } from '../market/countries';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { addressesQuery, AddressForm } from '../ui/forms/address_form';
import { Button } from '../ui/button';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';

/** While such a change is under way, the total may be about to change, so the buyer cannot pay. */
export const shippingMutation = { mutationKey: ['shipping'] };

export function Shipping({ checkout, onChange }: { checkout: Checkout; onChange: (next: Checkout) => void }) {
  const t = useTexts();
  const { mutate, isPending, error } = useMutation({
    ...shippingMutation,
    scope: { id: checkout.id }, // one change after the other
    mutationFn: async (body: CheckoutUpdate) =>
      onChange(await bodyOf(api.PATCH('/v1/checkouts/{id}', { params: { path: { id: checkout.id } }, body }))),
  });
  const hasParcel = checkout.lines.some(
    (line) => checkout.shipments.find((one) => one.seller_id === line.seller_id)?.method !== 'pickup',
  );
  return (
    <>
      {checkout.shipments.map(({ seller_id, options, method }) => (
        <RadioGroup
          key={seller_id}
          className="methods"
          value={method}
          onChange={(chosen) => mutate({ shipments: [{ seller_id, method: chosen as typeof method }] })}
        >
          <Label>
            {t.shipping.from({
              name: checkout.lines.find((line) => line.seller_id === seller_id)!.seller.display_name,
            })}
          </Label>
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
      {hasParcel && <AddressChoice checkout={checkout} update={mutate} />}
      {!isPending && <ProblemNote error={error} />}
    </>
  );
}

const withoutId = ({ id: _, ...address }: Address) => address;

const inOfferedCountries = (all: Address[]) => all.filter(({ country }) => offeredCountries().includes(country));

function AddressChoice({ checkout, update }: { checkout: Checkout; update: (body: CheckoutUpdate) => void }) {
  const t = useTexts();
  const query = useQuery({ ...addressesQuery, select: inOfferedCountries });
  const [isAdding, setAdding] = useState(false);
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
