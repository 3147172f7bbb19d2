/** A Vite plugin. `import 'shop.json?compiled'` gives the parsed messages, so that the first page needs no parser. */
import type { Plugin } from 'vite';

import { compileMessage } from './src/texts/message';
import type { MessageGroup } from './src/texts/tree';

/** Nested keys compress better than dotted ones. */
export function compileFile(messages: Record<string, string>): MessageGroup {
  const root: MessageGroup = {};
  for (const [key, message] of Object.entries(messages)) {
    const path = key.split('.');
    const name = path.pop()!;
    const group = path.reduce((outer, step) => (outer[step] ??= {}) as MessageGroup, root);
    try {
      group[name] = compileMessage(message);
    } catch (cause) {
      throw new Error(`The text ${key} is not valid: ${cause}`, { cause });
    }
  }
  return root;
}

export const compileTexts: Plugin = {
  name: 'compile-texts',
  enforce: 'pre',
  transform: (json, id) =>
    id.endsWith('.json?compiled') ? { code: JSON.stringify(compileFile(JSON.parse(json))), map: null } : null,
};
