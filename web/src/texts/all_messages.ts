/** The built-in texts as they are written, for the owner who changes or translates them. */
import { findFile } from './text_files';

const files = import.meta.glob<string>('../../../config/texts/*/*.json', { query: '?raw', import: 'default' });
const names = ['shop', 'look', 'tools', 'owner', 'catalog', 'messages'];

/** All messages of the shop and the mails by key, as the market uses them in `language` without the owner's texts. */
export async function loadAllMessages(language: string): Promise<Record<string, string>> {
  const contents = await Promise.all(names.map((name) => findFile(files, name, language).file?.() ?? '{}'));
  return Object.assign({}, ...contents.map((content) => JSON.parse(content)));
}
