/** A Vite plugin. `import 'shop.json?compiled'` gives the parsed messages, so that the first page needs no parser. */
import type { Plugin } from 'vite';

import { compileMessage } from './src/texts/message.ts';
import type { MessageGroup } from './src/texts/tree.ts';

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

/**
 * The texts of shop.json that the shell and the lists of listings read: groups, or single keys. Every other page also
 * loads the further ones. web/tests/first_texts.test.ts finds a missing entry.
 */
export const firstTexts = [
  'credit.ask',
  ...['actions', 'auctionCard', 'browse', 'conditions', 'legal', 'nav', 'notFound', 'problems', 'staff', 'states'],
  ...[
    'ads.sponsored',
    'ads.featured',
    'ads.bumped',
    'auctions.tooMany',
    'listing.free',
    'listing.noPhoto',
    'membership.title',
    'sell.price',
  ],
  ...['wishes', 'cart.currencyNotAllowed', 'coupons.reasons', 'notifications.bell', 'pictures.bytesMax'],
  ...['pictures.pixelsMax', 'refusals', 'reviews.rating', 'security.denied', 'support.contact', 'yourData.anonymous'],
];
export const isFirstText = (key: string) => firstTexts.some((first) => `${key}.`.startsWith(`${first}.`));

/** `?compiled-first` and `?compiled-further` give the two parts of a file. */
export const compileTexts: Plugin = {
  name: 'compile-texts',
  enforce: 'pre',
  transform(json, id) {
    const [isCompiled, part] = id.match(/\.json\?compiled(?:-(first|further))?$/) ?? [];
    if (!isCompiled) return null;
    const messages = Object.entries<string>(JSON.parse(json));
    const wanted = messages.filter(([key]) => !part || isFirstText(key) === (part === 'first'));
    const compiled = JSON.stringify(compileFile(Object.fromEntries(wanted)));
    return { code: `export default ${compiled};`, map: null, moduleType: 'js' };
  },
};
