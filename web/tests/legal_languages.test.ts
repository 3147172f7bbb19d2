import { expect, test } from 'vitest';

import { legalTextsOf, textsByLanguage } from '../src/market/legal_languages';

test('empty texts are not published', () => {
  const texts = legalTextsOf(Object.entries({ fr: 'Bonjour', de: 'Hallo', en: ' ', es: '' }));
  expect(texts).toEqual({ de: 'Hallo', others: { fr: 'Bonjour' } });
});

test('the copy that stands in for a missing English text is not English', () => {
  expect(textsByLanguage({ en: 'Bonjour', de: null, others: { fr: 'Bonjour' } })).toEqual({ fr: 'Bonjour' });
  expect(textsByLanguage({ en: 'Hello', de: 'Hallo', others: null })).toEqual({ en: 'Hello', de: 'Hallo' });
});
