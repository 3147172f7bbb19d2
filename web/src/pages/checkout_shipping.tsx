/** The part of the checkout in which the buyer chooses how and where the items arrive. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { api, bodyOf } from '../api/client';
import type { Address, Checkout, CheckoutUpdate } from '../api/types';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { addressesQuery, AddressForm, countryName } from '../ui/address_form';
import { Button } from '../ui/button';
import { Load } from '../ui/page';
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
            {t.shipping.from(checkout.lines.find((line) => line.seller_id === seller_id)!.seller.display_name)}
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
      {checkout.shipments.some(({ method }) => method !== 'pickup') && (
        <AddressChoice chosen={checkout.address} update={mutate} />
      )}
      {!isPending && <ProblemNote error={error} />}
    </>
  );
}

const withoutId = ({ id: _, ...address }: Address) => address;

function AddressChoice({ chosen, update }: { chosen: Checkout['address']; update: (body: CheckoutUpdate) => void }) {
  const t = useTexts();
  const query = useQuery(addressesQuery);
  const [isAdding, setAdding] = useState(false);
  const suggested = chosen ? undefined : query.data?.[0];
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
    <Load query={query}>
      {(addresses) => (
        <>
          {addresses.length === 0 ? (
            <p>{t.shipping.needsAddress}</p>
          ) : (
            <RadioGroup
              className="methods"
              value={JSON.stringify(chosen)}
              onChange={(address) => update({ address: JSON.parse(address) })}
            >
              <Label>{t.shipping.sendTo}</Label>
              {addresses.map((one) => (
                <Radio key={one.id} value={JSON.stringify(withoutId(one))}>
                  <strong>{one.name}</strong>
                  <span className="quiet">
                    {one.line1}, {one.postal_code} {one.city}, {countryName(one.country)}
                  </span>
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
