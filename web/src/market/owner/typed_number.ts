/** Numbers as the owner types them. A value counts units of the last decimal place: with two places, 2.5 is 250. */

const wholeDigitsMax = 10;

/** Returns true for a number and for each beginning of one, such as "" and "2,". */
export function isTypable(text: string, places: number, isSigned = false): boolean {
  const decimals = places > 0 ? `([.,]\\d{0,${places}})?` : '';
  return new RegExp(`^${isSigned ? '-?' : ''}\\d{0,${wholeDigitsMax}}${decimals}$`).test(text);
}

/** Returns null for a text without a digit. */
export const readTyped = (text: string, places: number) =>
  /\d/.test(text) ? Math.round(Number(text.replace(',', '.')) * 10 ** places) : null;

export const writeTyped = (value: number, places: number, language: string, keepsZeros = false) =>
  (value / 10 ** places).toLocaleString(language, {
    useGrouping: false,
    minimumFractionDigits: keepsZeros ? places : 0,
    maximumFractionDigits: places,
    numberingSystem: 'latn',
  });
