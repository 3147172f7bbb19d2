/** The page on which a seller says whether they are private or a business. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { personQuery, reload, useMe } from '../api/queries';
import { allCountries, countryChoices } from '../market/countries';
import { addressCountry } from '../market/home_country';
import { useStorefront } from '../market/storefront';
import { useToolTexts } from '../texts/tool_texts';
import { Field, Form } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { OneOf } from '../ui/next_step';
import { notify } from '../ui/notices';
import { Load, Page } from '../ui/page';
import type { Declaration, SellerKind } from './seller_kind';

export default function SellKind() {
  const t = useToolTexts();
  const query = useQuery(personQuery(useMe()!.id));
  return (
    <Page title={t.sellers.question} width="narrow">
      <Load query={query}>{({ seller_declaration }) => <KindForm declared={seller_declaration} />}</Load>
    </Page>
  );
}

/** The form knows its fields without the member that holds them. */
function atFormFields(error: unknown): never {
  if (!(error instanceof Problem) || error.errors.length === 0) throw error;
  const errors = error.errors.map((one) => ({ ...one, pointer: one.pointer.replace(/^\/business/, '') }));
  throw new Problem(error.status, error.code, '', errors);
}

function businessOf({ name = '', line1 = '', city = '', country = '', email = '', ...rest }: Record<string, string>) {
  const { postal_code = '', line2, region, phone, registration, vat_number } = rest;
  const optional = Object.entries({ line2, region, phone, registration, vat_number }).filter(([, value]) => value);
  return { name, line1, postal_code, city, country, email, ...Object.fromEntries(optional) };
}

function KindForm({ declared }: { declared: Declaration | null }) {
  const t = useToolTexts();
  const navigate = useNavigate();
  const [address] = useSearchParams();
  const { withdrawal_days, private_return_days } = useStorefront().duties.seller_kinds;
  const [kind, setKind] = useState<SellerKind | undefined>(declared?.kind);
  async function save(values: Record<string, string>) {
    const body = { kind: kind!, business: kind === 'business' ? businessOf(values) : null };
    await bodyOf(api.PUT('/v1/me/seller/declaration', { body })).catch(atFormFields);
    await reload('person');
    notify(t.declaration.saved);
    void navigate(address.get('then') === 'new' ? '/sell/new' : '/sell', { replace: true });
  }
  return (
    <Form submit={t.actions.save} label={t.sellers.question} onSubmit={save}>
      <p>{t.declaration.intro}</p>
      <OneOf
        name="kind"
        label={t.declaration.sellAs}
        choices={t.declaration.kinds}
        value={kind ?? ''}
        onChange={(chosen) => setKind(chosen as SellerKind)}
      />
      {kind && (
        <p className="quiet" role="status">
          {t.declaration.effects[kind]({ days: kind === 'business' ? withdrawal_days : private_return_days })}
        </p>
      )}
      {kind === 'business' && <BusinessFields business={declared?.business} />}
      {declared && <p className="quiet">{t.declaration.change}</p>}
    </Form>
  );
}

function BusinessFields({ business }: { business: Declaration['business'] | undefined }) {
  const t = useToolTexts();
  const [countries] = useState(() => countryChoices(allCountries));
  const duty = useStorefront().duties.vat_records;
  const needsNumber = duty?.on && duty.needs_vat_number;
  const optional = (label: string) => t.account.optional({ label });
  const field = (name: keyof NonNullable<typeof business>, label: string, maxLength: number) => ({
    name,
    label,
    maxLength,
    defaultValue: business?.[name] ?? '',
  });
  return (
    <>
      <Field {...field('name', t.declaration.name, 80)} autoComplete="organization" isRequired />
      <Field {...field('line1', t.account.line1, 120)} autoComplete="address-line1" isRequired />
      <Field {...field('line2', t.account.line2, 120)} autoComplete="address-line2" />
      <div className="side-by-side">
        <Field {...field('postal_code', t.account.postalCode, 16)} autoComplete="postal-code" />
        <Field {...field('city', t.account.city, 80)} autoComplete="address-level2" isRequired />
      </div>
      <div className="side-by-side">
        <Select
          name="country"
          label={t.account.country}
          placeholder={t.sell.choose}
          choices={countries}
          defaultValue={business?.country ?? addressCountry()}
          isRequired
        />
        <Field {...field('region', optional(t.account.regionNames.region), 80)} autoComplete="address-level1" />
      </div>
      <Field {...field('email', t.declaration.email, 254)} type="email" isRequired />
      <Field {...field('phone', t.declaration.phone, 32)} type="tel" minLength={3} isRequired />
      <Field {...field('registration', optional(t.sellers.registration), 120)} hint={t.declaration.registrationHint} />
      <Field
        {...field('vat_number', needsNumber ? t.sellers.vatNumber : optional(t.sellers.vatNumber), 40)}
        isRequired={needsNumber}
      />
    </>
  );
}
