/** Reads the market's table of parcel sizes, as actors/market/delivery_table.cpp does. Pure functions. */
import type { components } from '../api/schema';

type Schemas = components['schemas'];
export type DeliveryTable = Schemas['market_delivery_table'];
export type ParcelSize = Schemas['market_parcel_size'];
export type DeliveryZone = Schemas['market_delivery_zone'];

export const priceIn = (zone: DeliveryZone | undefined, size: string, currency: string) =>
  zone?.prices.find((one) => one.size === size && one.price.currency === currency)?.price;

export const zoneFor = (table: DeliveryTable, from: string, to: string) =>
  table.zones.find(
    ({ domestic, countries }) => (!domestic || from === to) && (!countries.length || countries.includes(to)),
  );

/** Returns the id of the size that the table proposes for the category or its nearest parent, or null for pick-up. */
export function proposedSize(table: DeliveryTable, category: string): string | null | undefined {
  if (table.pickup_categories.includes(category)) return null;
  const size = table.sizes.find(({ retired, categories }) => !retired && categories.includes(category));
  if (size || !category.includes('.')) return size?.id;
  return proposedSize(table, category.slice(0, category.lastIndexOf('.')));
}

/** Such as "5 kg · 60 × 35 × 20 cm". */
export function limitsOf({ weight_g, length_cm, width_cm, height_cm }: ParcelSize, language: string): string {
  const [amount, unit] = weight_g < 1000 ? [weight_g, 'gram'] : [weight_g / 1000, 'kilogram'];
  return `${amount.toLocaleString(language, { style: 'unit', unit })} · ${length_cm} × ${width_cm} × ${height_cm} cm`;
}
