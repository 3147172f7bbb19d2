/** Loads the built-in texts in config/texts. Each file is complete, so a page needs it in one language only. */
import { baseOf } from './locale';
import type { MessageGroup, TextFile } from './tree';

export type TextFileName = 'shop' | 'look' | 'tools' | 'owner' | 'catalog';

/** The files that every page needs. */
export const firstTextFiles: TextFileName[] = ['shop', 'look'];

const compiledFiles = import.meta.glob<MessageGroup>('../../../config/texts/*/{shop,look,tools,owner,catalog}.json', {
  query: '?compiled',
  import: 'default',
});

/** Picks a file from the result of `import.meta.glob`: in the language, else in its base language, else in English. */
export function findFile<File>(files: Record<string, File>, name: string, language: string) {
  const fileIn = (code: string) => files[`../../../config/texts/${code}/${name}.json`];
  const translated = fileIn(language) ?? fileIn(baseOf(language));
  return translated ? { file: translated, locale: language } : { file: fileIn('en'), locale: 'en' };
}

export async function loadTextFile(name: TextFileName, language: string): Promise<TextFile> {
  const { file, locale } = findFile(compiledFiles, name, language);
  return { locale, messages: (await file?.()) ?? {} };
}
