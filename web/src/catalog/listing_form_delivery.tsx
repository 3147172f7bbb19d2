/** The part of the listing form in which the seller chooses a parcel size, an own price or pick-up. */
import './listing_delivery.css';

import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';

import { countryChoices, offeredCountries } from '../market/countries';
import { limitsOf } from '../market/delivery_table';
import { useHomeCountry } from '../market/home_country';
import { isLifted, translate, useStorefront } from '../market/storefront';
import { countryName, formatMoney, type Money, parseMoney } from '../texts/format';
import { currentLanguage, useTexts } from '../texts/language';
import { Checkbox } from '../ui/forms/checkbox';
import { ChipChoices } from '../ui/forms/chip_choices';
import { Field } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { type DeliveredItem, type DeliveryEntry, ownPrice, pickupOnly, resolveDelivery } from './delivery_entry';

export { deliveryDetails, type DeliveryEntry, initialDelivery } from './delivery_entry';

type Choice = ReturnType<typeof resolveDelivery>;

interface DeliveryFieldsProps {
  value: DeliveryEntry;
  onChange: (next: DeliveryEntry) => void;
  item: DeliveredItem;
}

const cheapest = (prices: (Money | undefined)[]) =>
  prices.filter((one) => one !== undefined).sort((one, other) => one.amount - other.amount)[0];

export function DeliveryFields({ value, onChange, item }: DeliveryFieldsProps) {
  const t = useTexts();
  const { delivery: table, currency, safeguards } = useStorefront();
  useHomeCountry(); // loads the addresses, whose country is the default
  const choice = resolveDelivery(value, item);
  const { way, from, priceTo } = choice;
  const set = (members: DeliveryEntry) => onChange({ ...value, ...members });
  // Only the server knows what the amount is worth in another currency.
  const free = item.currency === currency ? safeguards.postage_without_fee : 0;
  const bearsFee = [way === ownPrice && choice.standard, choice.express, choice.hasPickup && value.pickup].some(
    (typed) => typed && (parseMoney(typed, item.currency)?.amount ?? 0) > free,
  );
  const amountField = (name: 'standard' | 'express' | 'pickup', text: string) => (
    <Field
      name={name}
      label={`${t.shipping.methods[name]} (${item.currency})`}
      placeholder={name === 'express' ? t.delivery.notOffered : undefined}
      value={text}
      onChange={(typed) => set({ [name]: typed })}
      inputMode="decimal"
      isRequired={name === 'standard'}
    />
  );
  return (
    <div className="field-group">
      <RadioGroup name="delivery" className="methods parcel-sizes" value={way} onChange={(next) => set({ way: next })}>
        <Label>{t.shipping.title}</Label>
        {choice.sizes.map((size) => {
          const price = priceTo(size.id, from) ?? cheapest(offeredCountries().map((to) => priceTo(size.id, to)))!;
          return (
            <Radio key={size.id} value={size.id}>
              <strong>{translate(size.names)}</strong>
              <span className="parcel-price">{price.amount ? formatMoney(price) : t.listing.free}</span>
              <span className="quiet">{translate(size.examples)}</span>
              <small className="quiet">{t.delivery.upTo({ limits: limitsOf(size, currentLanguage()) })}</small>
            </Radio>
          );
        })}
        <Radio value={ownPrice}>
          <strong>{t.delivery.ownPrice}</strong>
          <span className="quiet">{t.delivery.ownPriceText}</span>
        </Radio>
        <Radio value={pickupOnly}>
          <strong>{t.delivery.pickupOnly}</strong>
          <span className="quiet">{t.delivery.pickupOnlyText}</span>
        </Radio>
        <FieldError />
      </RadioGroup>
      {way !== pickupOnly && (
        <>
          <p className="quiet delivery-note">{way === ownPrice ? t.delivery.ownPriceHint : t.delivery.buyerPays}</p>
          {(way === ownPrice || value.express) && (
            <div className="side-by-side">
              {way === ownPrice && amountField('standard', choice.standard)}
              {amountField('express', choice.express)}
            </div>
          )}
          {table && offeredCountries().length > 1 && <Countries choice={choice} set={set} />}
          <Checkbox checked={choice.hasPickup} onChange={({ target }) => set({ hasPickup: target.checked })}>
            {t.delivery.alsoPickup}
          </Checkbox>
        </>
      )}
      {choice.hasPickup && value.pickup !== undefined && amountField('pickup', value.pickup)}
      {bearsFee && !isLifted(safeguards.postage_without_fee) && (
        <p className="quiet delivery-note" role="status">
          {t.delivery.feeOnPostage({
            amount: formatMoney({ amount: safeguards.postage_without_fee, currency }),
          })}
        </p>
      )}
    </div>
  );
}

function Countries({ choice, set }: { choice: Choice; set: (members: DeliveryEntry) => void }) {
  const t = useTexts();
  const { way, from, reach, reachable, countries, priceTo } = choice;
  const sentTo = { home: [from], all: reachable, some: countries }[reach];
  const abroad = cheapest(sentTo.filter((to) => to !== from).map((to) => priceTo(way, to)));
  const names = {
    home: t.delivery.onlyIn({ country: countryName(from) }),
    all: t.delivery.allCountries({ count: reachable.length }),
    some: t.delivery.someCountries,
  };
  const others = reachable.filter((one) => !countries.includes(one));
  return (
    <>
      <Select
        name="ships_from"
        label={t.delivery.from}
        choices={countryChoices(offeredCountries())}
        value={from}
        onChange={(next) => set({ from: next })}
      />
      {reachable.length > 1 && (
        <RadioGroup
          className="choices field"
          value={reach}
          onChange={(next) => set({ reach: next as Choice['reach'] })}
        >
          <Label>{t.delivery.to}</Label>
          <div>
            {(['home', 'all', 'some'] as const)
              .filter((one) => one !== 'home' || reachable.includes(from))
              .map((one) => (
                <Radio key={one} value={one} className="react-aria-Radio chip">
                  {names[one]}
                </Radio>
              ))}
          </div>
          {abroad && <span slot="description">{t.delivery.abroadFrom({ price: formatMoney(abroad) })}</span>}
        </RadioGroup>
      )}
      {reachable.length > 1 && reach === 'some' && (
        <>
          <ChipChoices
            label={t.delivery.chosenCountries}
            choices={countryChoices(countries)}
            value={countries}
            onChange={(next) => set({ countries: next })}
          />
          {others.length > 0 && (
            <Select
              name="added_country"
              label={t.delivery.addCountry}
              placeholder={t.sell.choose}
              choices={countryChoices(others)}
              value={null}
              onChange={(added) => set({ countries: [...countries, added] })}
            />
          )}
        </>
      )}
    </>
  );
}
