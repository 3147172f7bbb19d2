import { useState } from 'react';

import { currentLanguage } from '../../texts/language';
import { type SettingProps, TextSetting } from './fields';
import { LocalProblem } from './local_problem';
import { isTypable, readTyped, writeTyped } from './typed_number';

interface NumberProps extends SettingProps<number | null> {
  /** The decimal places. The value counts units of the last one. */
  places?: number;
  isSigned?: boolean;
  /** The value that an empty field stands for. */
  empty?: number | null;
  placeholder?: string;
  problem?: string;
}

/** Ignores keys that do not lead to a number, so the draft always has the value that the field shows. */
export function NumberSetting({ value, onChange, places = 0, isSigned, empty = null, problem, ...field }: NumberProps) {
  const [typed, setTyped] = useState('');
  const valueOf = (text: string) => readTyped(text, places) ?? empty;
  function type(text: string) {
    const number = text.replace(/[\s%]/g, '');
    if (!isTypable(number, places, isSigned)) return;
    setTyped(number);
    onChange(valueOf(number));
  }
  const written = value === null || value === empty ? '' : writeTyped(value, places, currentLanguage());
  return (
    <LocalProblem pointer={field.pointer} text={problem}>
      <TextSetting
        {...field}
        // The decimal keyboards of phones have no minus sign.
        inputMode={isSigned ? 'text' : 'decimal'}
        value={valueOf(typed) === value ? typed : written}
        onChange={type}
      />
    </LocalProblem>
  );
}
