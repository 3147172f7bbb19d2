/** The postal addresses of the account, and the form that saves one. Its fields follow the country. */
import { useState } from 'react';

import { api, bodyOf } from '../../api/client';
import { queryClient, useMe } from '../../api/queries';
import type { Address } from '../../api/types';
import { addressFormOf, type AddressPart, type PostalAddress } from '../../market/address_format';
import { countryChoices, offeredCountries } from '../../market/countries';
import { addressCountry, addressesQuery } from '../../market/home_country';
import { textOf, type Texts, useTexts } from '../../texts/language';
import { Button } from '../button';
import { Field, Form } from './form';
import { Select } from './select';

export { addressesQuery };

/** An address in a country that the market has dropped needs a new country. */
function firstCountryOf(address?: Address): string | undefined {
  if (address) return offeredCountries().includes(address.country) ? address.country : undefined;
  return addressCountry();
}

function fieldsOf({ account: t }: Texts, form: ReturnType<typeof addressFormOf>) {
  const asked = (label: string, isRequired: boolean) => ({
    label: isRequired ? label : t.optional({ label }),
    isRequired,
  });
  const region = textOf(t.regionNames, form.region) ?? t.regionNames.region;
  const postalCode = textOf(t.postalCodeNames, form.postalCode ?? '') ?? t.postalCode;
  return {
    name: { label: t.addressName, isRequired: true, autoComplete: 'name' },
    line1: { label: t.line1, isRequired: true, autoComplete: 'address-line1' },
    line2: { label: t.line2, autoComplete: 'address-line2' },
    city: { label: t.city, isRequired: true, autoComplete: 'address-level2' },
    region: { ...asked(region, form.needsRegion), autoComplete: 'address-level1' },
    postal_code: { ...asked(postalCode, form.needsPostalCode), autoComplete: 'postal-code' },
  } satisfies Record<AddressPart, object>;
}

interface AddressFormProps {
  address?: Address;
  onDone: (saved?: Address) => Promise<void>;
}

export function AddressForm({ address, onDone }: AddressFormProps) {
  const t = useTexts();
  const me = useMe();
  const name = queryClient.getQueryData<Address[]>(addressesQuery.queryKey)?.[0]?.name ?? me?.display_name;
  const [id] = useState(() => address?.id ?? Date.now().toString(36));
  const [countries] = useState(() => countryChoices(offeredCountries()));
  // Another country moves fields to other rows, where they would lose what is typed.
  const [typed, setTyped] = useState<PostalAddress>({
    name,
    ...address,
    country: firstCountryOf(address) ?? '',
  });
  const form = addressFormOf(typed.country);
  const fields = fieldsOf(t, form);

  async function save(values: Record<string, string>) {
    const filled = Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));
    const body = { postal_code: '', ...filled } as Omit<Address, 'id'>;
    await onDone(await bodyOf(api.PUT('/v1/me/addresses/{id}', { params: { path: { id } }, body })));
  }
  return (
    <Form
      submit={t.actions.save}
      label={t.account.addresses}
      onSubmit={save}
      actions={<Button onPress={() => onDone()}>{t.actions.cancel}</Button>}
    >
      <Select
        name="country"
        label={t.account.country}
        placeholder={t.sell.choose}
        choices={countries}
        defaultValue={firstCountryOf(address)}
        onChange={(country) => setTyped({ ...typed, country: String(country) })}
        isRequired
        autoFocus
      />
      {form.rows.map((parts) => (
        <div key={parts.join()} className="side-by-side">
          {parts.map((part) => (
            <Field
              key={part}
              name={part}
              {...fields[part]}
              value={typed[part] ?? ''}
              onChange={(text) => setTyped((before) => ({ ...before, [part]: text }))}
            />
          ))}
        </div>
      ))}
      <Field name="phone" type="tel" label={t.account.phone} defaultValue={address?.phone ?? ''} autoComplete="tel" />
    </Form>
  );
}
