/** The fields of a listing, for creating and editing one. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { Problem } from '../api/client';
import { categoriesQuery } from '../api/queries';
import type { Listing, ListingDetails } from '../api/types';
import { conditions, currencies } from '../market';
import { moneyForField, parseMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { useCategoryChoices } from './category';
import { Field, Form } from './form';
import { Load } from './page';
import { Select } from './select';

interface ListingFormProps {
  listing?: Listing;
  submit: string;
  onSubmit: (details: ListingDetails, values: Record<string, string>) => Promise<unknown>;
  actions?: ReactNode;
  children?: ReactNode;
}

export function ListingForm(props: ListingFormProps) {
  const market = useQuery(categoriesQuery);
  return <Load query={market}>{({ currency }) => <Fields {...props} mainCurrency={currency} />}</Load>;
}

function Fields({
  listing,
  submit,
  onSubmit,
  actions,
  children,
  mainCurrency,
}: ListingFormProps & { mainCurrency: string }) {
  const t = useTexts();
  const categories = useCategoryChoices();
  const currency = listing?.price.currency ?? mainCurrency;
  function send(values: Record<string, string>) {
    const price = parseMoney(values.price ?? '', values.currency || currency);
    if (!price)
      throw new Problem(422, 'validation_failed', '', [
        { pointer: '/price', code: 'price', detail: t.fieldProblems.price },
      ]);
    const { title = '', description = '', category = '' } = values;
    return onSubmit(
      { title, description, category, condition: values.condition as Listing['condition'], price },
      values,
    );
  }
  return (
    <Form submit={submit} onSubmit={async (values) => send(values)} actions={actions} label={t.sell.details}>
      <Field
        name="title"
        label={t.sell.name}
        hint={t.sell.nameHint}
        defaultValue={listing?.title}
        isRequired
        maxLength={140}
      />
      <Select
        name="category"
        label={t.sell.category}
        placeholder={t.sell.choose}
        choices={categories}
        defaultValue={listing?.category}
        isRequired
      />
      <RadioGroup name="condition" className="choices field" defaultValue={listing?.condition ?? 'good'}>
        <Label>{t.listing.condition}</Label>
        <div>
          {conditions.map((condition) => (
            <Radio key={condition} value={condition} className="react-aria-Radio chip">
              {t.conditions[condition]}
            </Radio>
          ))}
        </div>
        <FieldError />
      </RadioGroup>
      <div className="side-by-side">
        <Field
          name="price"
          label={t.sell.price}
          defaultValue={listing && moneyForField(listing.price)}
          inputMode="decimal"
          isRequired
        />
        <Select
          name="currency"
          label={t.sell.currency}
          choices={[...new Set([currency, mainCurrency, ...currencies])].map((id) => ({ id, name: id }))}
          defaultValue={currency}
        />
        {children}
      </div>
      <Field
        name="description"
        label={t.sell.description}
        hint={t.sell.descriptionHint}
        defaultValue={listing?.description}
        rows={7}
        maxLength={20000}
      />
    </Form>
  );
}
