/** The fields of a listing, for creating and editing one. */
import { type ReactNode, useState } from 'react';
import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { Problem } from '../api/client';
import type { Listing, ListingDetails } from '../api/types';
import { offeredCurrencies } from '../market/currencies';
import { FeeNote } from '../market/fee_note';
import { conditions, listingLanguages, shippingMethods } from '../market/market';
import { reloadStorefront, useStorefront } from '../market/storefront';
import { moneyForField, parseMoney } from '../texts/format';
import { currentLanguage, refreshTexts, useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { moneyIn } from '../ui/forms/money_field';
import { Select } from '../ui/forms/select';
import { PicturesField, useUploads } from '../ui/forms/uploads';
import { categoryChoices, wayToSellIn } from './category';
import { CategoryFields, useCategoryFields } from './listing_form_fields';
import { PlaceFields, useListingPlace } from './listing_form_place';

const imagesMax = 12;

interface ListingFormProps {
  listing?: Listing;
  submit: string;
  onSubmit: (details: ListingDetails, values: Record<string, string>) => Promise<unknown>;
  actions?: ReactNode;
  /** Further fields beside the price. A classified ad does not show them. */
  children?: ReactNode;
}

/** The owner may have changed categories or fields since the page was loaded. The form then needs the new ones. */
async function reloadSettingsAfter(error: unknown): Promise<never> {
  if (error instanceof Problem && error.status === 422) await reloadStorefront().then(refreshTexts);
  throw error;
}

export function ListingForm({ listing, submit, onSubmit, actions, children }: ListingFormProps) {
  const t = useTexts();
  const market = useStorefront();
  const [category, setCategory] = useState(listing?.category);
  const [typedPrice, setTypedPrice] = useState(listing ? moneyForField(listing.price) : '');
  const [currency, setCurrency] = useState(listing?.price.currency ?? market.currency);
  const currencies = [...new Set([listing?.price.currency ?? market.currency, ...offeredCurrencies()])];
  const isAd = wayToSellIn(category ?? '') === 'contact';
  const fields = useCategoryFields(category ?? '', listing);
  const language = listing ? listing.language : currentLanguage();
  const place = useListingPlace(listing?.location);
  const uploads = useUploads(imagesMax, listing?.images ?? []);
  async function send(values: Record<string, string>) {
    const images = await uploads.finish();
    if (!images) throw new Problem(422, 'upload_failed');
    const details: ListingDetails = {
      title: values.title ?? '',
      description: values.description ?? '',
      category: values.category ?? '',
      fields: fields.values,
      condition: values.condition as Listing['condition'],
      price: moneyIn(values, 'price', currency),
      images,
      language: (values.language || undefined) as Listing['language'],
      location: place.location,
      ...(!isAd && termsOfSale(values, currency)),
    };
    return onSubmit(details, values).catch(reloadSettingsAfter);
  }
  return (
    <Form submit={submit} onSubmit={send} actions={actions} label={t.sell.details}>
      <PicturesField uploads={uploads} />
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
        choices={categoryChoices(listing?.category)}
        value={category ?? null}
        onChange={setCategory}
        isRequired
      />
      <CategoryFields inputs={fields.inputs} />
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
          label={currencies.length > 1 ? t.sell.price : `${t.sell.price} (${currency})`}
          value={typedPrice}
          onChange={setTypedPrice}
          inputMode="decimal"
          isRequired
        />
        {currencies.length > 1 && (
          <Select
            name="currency"
            label={t.sell.currency}
            choices={currencies.map((id) => ({ id, name: id }))}
            value={currency}
            onChange={setCurrency}
          />
        )}
        {!isAd && children}
      </div>
      {!isAd && <FeeNote reader="seller" category={category} price={parseMoney(typedPrice, currency)} />}
      <Field
        name="description"
        label={t.sell.description}
        hint={t.sell.descriptionHint}
        defaultValue={listing?.description}
        rows={7}
        maxLength={20000}
      />
      <PlaceFields place={place}>
        <Select
          name="language"
          label={t.place.language}
          placeholder={t.sell.choose}
          choices={Object.entries(listingLanguages).map(([id, name]) => ({ id, name }))}
          defaultValue={language && language in listingLanguages ? language : undefined}
        />
      </PlaceFields>
      {isAd ? (
        <p className="quiet">{t.classified.formNote({ days: market.classified_days })}</p>
      ) : (
        <TermsOfSale listing={listing} />
      )}
    </Form>
  );
}

/** Reads the fields of `TermsOfSale`. */
const termsOfSale = (values: Record<string, string>, currency: string) => ({
  shipping_options: shippingMethods
    .filter((method) => values[method] || (method === 'standard' && values.express))
    .map((method) => ({ method, price: moneyIn(values, method, currency) })),
  allow_offers: values.offers === 'yes',
});

function TermsOfSale({ listing }: { listing?: Listing }) {
  const t = useTexts();
  return (
    <>
      <fieldset className="field-group">
        <legend>{t.shipping.title}</legend>
        <p className="quiet">{t.shipping.hint}</p>
        <div className="side-by-side">
          {shippingMethods.map((method) => {
            const option = listing?.shipping_options?.find((one) => one.method === method);
            return (
              <Field
                key={method}
                name={method}
                label={t.shipping.methods[method]}
                placeholder={t.shipping.notOffered}
                defaultValue={option && moneyForField(option.price)}
                inputMode="decimal"
              />
            );
          })}
        </div>
      </fieldset>
      <RadioGroup name="offers" className="choices field" defaultValue={listing?.allow_offers === false ? 'no' : 'yes'}>
        <Label>{t.offers.allow}</Label>
        <div>
          {(['yes', 'no'] as const).map((answer) => (
            <Radio key={answer} value={answer} className="react-aria-Radio chip">
              {t.offers[answer]}
            </Radio>
          ))}
        </div>
      </RadioGroup>
    </>
  );
}
