/** The fields of a listing for the product's safety, which the law asks of a business. */
import { useMe } from '../api/queries';
import type { Listing } from '../api/types';
import { useTexts } from '../texts/language';
import { safetyParts, useDeclaration } from '../trade/seller_kind';
import { Field } from '../ui/forms/form';

const lengths = { manufacturer: 500, responsible_person: 500, product_identifier: 200, warnings: 2000 };

/** A seller who is no longer a business can still empty them. */
export function SafetyFields({ listing }: { listing?: Listing }) {
  const t = useTexts().sellers.safety;
  const isBusiness = useDeclaration(useMe()?.id)?.kind === 'business';
  if (!isBusiness && !safetyParts.some((part) => listing?.product_safety?.[part])) return null;
  return (
    <fieldset className="safety-fields">
      <legend>{t.title}</legend>
      <p className="quiet">{t.hint}</p>
      {safetyParts.map((part) => (
        <Field
          key={part}
          name={part}
          label={t[part]}
          defaultValue={listing?.product_safety?.[part]}
          rows={part === 'product_identifier' ? 1 : 3}
          maxLength={lengths[part]}
        />
      ))}
    </fieldset>
  );
}

/** Reads the `SafetyFields`. Returns nothing if the form has none. */
export const safetyDetails = ({
  manufacturer,
  responsible_person,
  product_identifier,
  warnings,
}: Record<string, string>) =>
  manufacturer === undefined ? undefined : { manufacturer, responsible_person, product_identifier, warnings };
