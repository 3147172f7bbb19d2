/** Turns compiled messages and the owner's texts into the tree that pages read: `t.nav.sell`, `t.nav.inCart({ count })`. */
import format, { type CompiledMessage, type FormatOptions } from 'icu-minify/format';

import { isPlain } from './plain';

/** The messages of a file, nested by the dots of their keys. */
export interface MessageGroup {
  [name: string]: CompiledMessage | MessageGroup;
}
export interface TextFile {
  /** Selects the plural rules. It is English for a file that stands in for a missing one. */
  locale: string;
  messages: MessageGroup;
}
type Values = Record<string, string | number | boolean>;
type Text = string | ((values: Values) => string);
export interface TextGroup {
  [name: string]: Text | TextGroup;
}

const options: FormatOptions = {
  formatters: {
    getDateTimeFormat: (...settings) => new Intl.DateTimeFormat(...settings),
    getNumberFormat: (...settings) => new Intl.NumberFormat(...settings),
    getPluralRules: (...settings) => new Intl.PluralRules(...settings),
  },
};

const takesValues = (message: CompiledMessage) =>
  Array.isArray(message) && message.some((part) => Array.isArray(part) && part[0] !== 'market');

/** Loads the parser, if it is needed, while `files` load. A broken text of the owner gives way to the built-in one. */
export async function buildTexts(
  files: Promise<TextFile[]>,
  { market, language, own }: { market: string; language: string; own: Record<string, string> },
): Promise<TextGroup> {
  const parser = Object.values(own).every(isPlain) ? undefined : await import('./message').catch(() => undefined);

  function replacementOf(key: string, builtIn: CompiledMessage) {
    const message = own[key];
    return message === undefined || isPlain(message) ? message : parser?.compileReplacement(message, builtIn).compiled;
  }

  function textOf(key: string, builtIn: CompiledMessage, locale: string): Text {
    const replacement = replacementOf(key, builtIn);
    function text(values: Values) {
      const all = { market, ...values };
      try {
        if (replacement !== undefined) return format(replacement, language, all, options) as string;
      } catch {
        // The message does not fit its values. For example, it formats a name as a date.
      }
      return format(builtIn, locale, all, options) as string;
    }
    return takesValues(builtIn) ? text : text({});
  }

  function add(group: TextGroup, prefix: string, { locale, messages }: TextFile) {
    for (const [name, entry] of Object.entries(messages)) {
      if (typeof entry === 'string' || Array.isArray(entry)) group[name] = textOf(prefix + name, entry, locale);
      else add((group[name] ??= {}) as TextGroup, `${prefix}${name}.`, { locale, messages: entry });
    }
  }

  const texts: TextGroup = {};
  for (const file of await files) add(texts, '', file);
  return texts;
}
