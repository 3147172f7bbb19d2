import languages from '../../../config/texts/languages.json' with { type: 'json' };

/** The languages whose texts are part of the program. */
export const builtInLanguages: { code: string; name: string; machine_translated: boolean }[] = languages;
