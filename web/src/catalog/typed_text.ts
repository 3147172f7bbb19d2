import { useState } from 'react';

/** Returns the text of a field and its setter. Each change of `value` replaces what was typed. */
export function useTypedText(value: string) {
  const [typed, setTyped] = useState(value);
  const [lastValue, setLastValue] = useState(value);
  if (value !== lastValue) {
    setLastValue(value);
    setTyped(value);
  }
  return [typed, setTyped] as const;
}
