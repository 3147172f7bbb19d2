/** The form for the tax data of an individual or an entity. */
import { useState } from 'react';

import { api, bodyOf, Problem } from '../api/client';
import { queryClient } from '../api/queries';
import { allCountries, countryChoices } from '../market/countries';
import { useToolTexts } from '../texts/tool_texts';
import { Button } from '../ui/button';
import { ChipChoices } from '../ui/forms/chip_choices';
import { Field, Form } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { OneOf } from '../ui/next_step';
import { type TaxRecord, taxRecordQuery } from './tax_record';

type TaxData = NonNullable<TaxRecord['tax_data']>;

const MEMBER_STATES = 'AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK'.split(' ');
const TAX_NUMBERS_MAX = 5;

/** Moves the problem of a tax number to its field, and names the cause by a code that has a text. */
function withCauses(error: unknown) {
  if (!(error instanceof Problem)) return error;
  const errors = error.errors.map((one) => {
    const pointer = one.pointer.replace(/^\/tax_numbers\/(\d)\/(\w+)/, '/tax_$2_$1');
    if (!/^\/(tax_number_|iban)/.test(pointer)) return one;
    return { ...one, pointer, code: one.code === 'out_of_range' ? 'number_form' : 'check_digit' };
  });
  return new Problem(error.status, error.code, error.detail, errors);
}

export function TaxForm({ stored, onDone }: { stored?: TaxData | null; onDone: (isSaved: boolean) => void }) {
  const { tax: t, sell } = useToolTexts();
  const [type, setType] = useState(stored?.type ?? 'individual');
  const [country, setCountry] = useState(stored?.country ?? null);
  const [issuers, setIssuers] = useState<(string | null)[]>(stored?.tax_numbers.map((one) => one.country) ?? [null]);
  const [establishments, setEstablishments] = useState(stored?.establishments ?? []);
  const isEntity = type === 'entity';
  const shownIssuers = isEntity && issuers.length === 0 ? [null] : issuers;
  const countries = { choices: countryChoices(allCountries), placeholder: sell.choose, searchLabel: t.findCountry };
  const field = (name: Exclude<keyof TaxData, 'tax_numbers' | 'establishments'>) => ({
    name,
    defaultValue: stored?.[name] ?? '',
  });

  async function save(values: Record<string, string>) {
    const given = (name: string) => values[name]?.trim() || undefined;
    const body = {
      type,
      name: values.name!,
      first_name: given('first_name'),
      birth_date: given('birth_date'),
      birth_place: given('birth_place'),
      street: values.street!,
      postal_code: values.postal_code!,
      city: values.city!,
      country: values.country!,
      tax_numbers: shownIssuers.map((_, n) => ({
        country: values[`tax_country_${n}`]!,
        number: values[`tax_number_${n}`]!,
      })),
      vat_number: given('vat_number'),
      registration_number: given('registration_number'),
      establishments: isEntity && establishments.length > 0 ? establishments : undefined,
      iban: given('iban'),
    };
    try {
      queryClient.setQueryData(taxRecordQuery.queryKey, await bodyOf(api.PUT('/v1/me/seller/tax', { body })));
    } catch (error) {
      throw withCauses(error);
    }
    onDone(true);
  }

  return (
    <Form
      submit={t.save}
      label={t.data}
      onSubmit={save}
      actions={stored && <Button onPress={() => onDone(false)}>{t.cancel}</Button>}
    >
      <OneOf
        name="type"
        label={t.type}
        choices={t.types}
        value={type}
        onChange={(chosen) => setType(chosen as typeof type)}
      />
      {isEntity ? (
        <>
          <Field {...field('name')} label={t.legalName} autoComplete="organization" isRequired />
          <Field {...field('registration_number')} label={t.registrationNumber} isRequired />
        </>
      ) : (
        <div className="side-by-side">
          <Field {...field('first_name')} label={t.firstName} autoComplete="given-name" isRequired />
          <Field {...field('name')} label={t.lastName} autoComplete="family-name" isRequired />
          <Field {...field('birth_date')} label={t.birthDate} type="date" autoComplete="bday" isRequired />
        </div>
      )}
      <fieldset className="field-group">
        <legend>{isEntity ? t.office : t.address}</legend>
        <Field {...field('street')} label={t.street} autoComplete="street-address" isRequired />
        <div className="side-by-side">
          <Field {...field('postal_code')} label={t.postalCode} autoComplete="postal-code" />
          <Field {...field('city')} label={t.city} autoComplete="address-level2" isRequired />
        </div>
        <Select {...countries} name="country" label={t.country} value={country} onChange={setCountry} isRequired />
      </fieldset>
      <fieldset className="field-group">
        <legend>{t.numbers}</legend>
        {shownIssuers.map((issuer, n) => (
          <div key={n} className="side-by-side">
            <Field
              name={`tax_number_${n}`}
              label={t.taxNumber}
              defaultValue={stored?.tax_numbers[n]?.number}
              autoComplete="off"
              isRequired
            />
            <Select
              {...countries}
              name={`tax_country_${n}`}
              label={t.issuedBy}
              value={issuer ?? country}
              onChange={(chosen) => setIssuers(shownIssuers.map((one, at) => (at === n ? chosen : one)))}
              isRequired
            />
          </div>
        ))}
        {shownIssuers.length === 0 ? (
          <Field {...field('birth_place')} label={t.birthPlace} hint={t.birthPlaceHint} isRequired />
        ) : (
          !isEntity && <p className="quiet">{t.taxNumberHint}</p>
        )}
        <div className="buttons">
          {shownIssuers.length < TAX_NUMBERS_MAX && (
            <Button onPress={() => setIssuers([...shownIssuers, null])}>{t.addNumber}</Button>
          )}
          {shownIssuers.length > (isEntity ? 1 : 0) && (
            <Button onPress={() => setIssuers(shownIssuers.slice(0, -1))}>
              {shownIssuers.length === 1 ? t.noNumber : t.removeNumber}
            </Button>
          )}
        </div>
      </fieldset>
      <Field {...field('vat_number')} label={t.vatNumber} hint={t.vatNumberHint} autoComplete="off" />
      <Field {...field('iban')} label={t.iban} hint={t.ibanHint} autoComplete="off" />
      {isEntity && (
        <details className="tax-establishments" open={!!stored?.establishments}>
          <summary>{t.elsewhere}</summary>
          <ChipChoices
            name="establishments"
            label={t.establishments}
            choices={countryChoices(MEMBER_STATES)}
            value={establishments}
            onChange={setEstablishments}
          />
        </details>
      )}
    </Form>
  );
}
