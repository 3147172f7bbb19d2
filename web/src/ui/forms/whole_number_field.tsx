import type { ComponentProps } from 'react';

import { useTexts } from '../../texts/language';
import { Field } from './form';

/** Refuses anything but digits. An input of the type number would drop the letters of "1 or 2". */
export function WholeNumberField({ isSigned, ...field }: ComponentProps<typeof Field> & { isSigned?: boolean }) {
  const t = useTexts();
  const form = isSigned ? /^\s*[-+]?\d{1,15}\s*$/ : /^\s*\d{1,15}\s*$/;
  return (
    <Field
      {...field}
      // The numeric keyboards of phones have no minus sign.
      inputMode={isSigned ? 'text' : 'numeric'}
      autoComplete="off"
      validate={(typed) => (!typed || form.test(typed) ? undefined : t.fields.notAWholeNumber)}
    />
  );
}
