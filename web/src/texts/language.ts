/** The language of the page: the one chosen here, else the browser's. Texts are loaded for one language only. */
import { useSyncExternalStore } from 'react';

import type { Texts } from './en';

export const languages = { en: 'English', de: 'Deutsch' };
export type Language = keyof typeof languages;

const load = { en: () => import('./en'), de: () => import('./de') };
const listeners = new Set<() => void>();
let language: Language = 'en';
let texts: Texts;

export async function setLanguage(wanted: Language) {
  texts = (await load[wanted]()).default;
  language = wanted;
  document.documentElement.lang = wanted;
  for (const listener of listeners) listener();
}

export function preferredLanguage(): Language {
  const wanted = [localStorage.getItem('language'), ...navigator.languages].map((tag) => tag?.slice(0, 2));
  return wanted.find((tag): tag is Language => tag !== undefined && tag in languages) ?? 'en';
}

export function chooseLanguage(wanted: Language) {
  localStorage.setItem('language', wanted);
  return setLanguage(wanted);
}

function listen(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
export const useTexts = () => useSyncExternalStore(listen, () => texts);
export const currentTexts = () => texts;
export const currentLanguage = () => language;
