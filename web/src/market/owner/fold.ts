/** Prepares a text for comparing it with a search, into which people type neither accents nor curly apostrophes. */
export const fold = (text: string) => text.toLowerCase().normalize('NFKD').replace(/\p{M}/gu, '').replaceAll('’', "'");
