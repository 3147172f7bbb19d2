import { useState } from 'react';

import { currentLanguage, useTexts } from '../../texts/language';
import { type SettingProps, TextSetting } from './fields';
import { LocalProblem } from './local_problem';
import { isTypable, readTyped, writeTyped } from './typed_number';

interface NumberProps extends SettingProps<number | null> {
  /** The decimal places. The value counts units of the last one. */
  places?: number;
  /** Shows 4.90 instead of 4.9. */
  keepsZeros?: boolean;
  isSigned?: boolean;
  /** The value that an empty field stands for. */
  empty?: number | null;
  placeholder?: string;
  problem?: string;
}

/** A text that is no number stays in the field as a mistake, and the draft gets back the value that it had at first. */
export function NumberSetting({
  value,
  onChange,
  places = 0,
  keepsZeros,
  isSigned,
  empty = null,
  problem,
  ...field
}: NumberProps) {
  const t = useTexts();
  const [typed, setTyped] = useState('');
  const [firstValue] = useState(value);
  const numberIn = (text: string) => text.replace(/%\s*$/, '').trim();
  const isNumber = (text: string) => isTypable(numberIn(text), places, isSigned);
  const valueOf = (text: string) => (isNumber(text) ? (readTyped(numberIn(text), places) ?? empty) : firstValue);
  function type(text: string) {
    setTyped(text);
    onChange(valueOf(text));
  }
  const showsTyped = valueOf(typed) === value;
  const mistake = places > 0 ? t.fields.notANumber : t.fields.notAWholeNumber;
  const written = value === null || value === empty ? '' : writeTyped(value, places, currentLanguage(), keepsZeros);
  return (
    <LocalProblem pointer={field.pointer} text={showsTyped && !isNumber(typed) ? mistake : problem}>
      <TextSetting
        {...field}
        // The decimal keyboards of phones have no minus sign.
        inputMode={isSigned ? 'text' : 'decimal'}
        value={showsTyped ? typed : written}
        onChange={type}
      />
    </LocalProblem>
  );
}
