/**
 * Parses ICU messages. The build does this for the built-in texts. A browser loads this module, which has 9 kB, only if
 * a text of the owner has placeholders.
 */
import compile from 'icu-minify/compile';
import type { CompiledMessage } from 'icu-minify/format';

import { isPlain } from './plain.ts';

/** A Unicode noncharacter. It hides `<` from the parser, which would read a tag. */
const lessThan = '\uFDD0';

/** Throws if the message is not valid. */
export function compileMessage(message: string): CompiledMessage {
  if (isPlain(message)) return message;
  const compiled = compile(message.replaceAll('<', lessThan));
  return JSON.parse(JSON.stringify(compiled).replaceAll(lessThan, '<')) as CompiledMessage;
}

/** A placeholder is compiled to [name], [name, type, style] or [name, type, branches]. */
function namesIn(message: unknown): string[] {
  if (!Array.isArray(message)) return [];
  return message
    .filter(Array.isArray)
    .flatMap(([name, , branches = {}]) => [name as string, ...Object.values(branches).flatMap(namesIn)]);
}

/** The names of the placeholders, sorted. Throws if the message is not valid. */
export const placeholdersOf = (message: string) => [...new Set(namesIn(compileMessage(message)))].sort();

/** Compiles a message that replaces `original`. It may leave placeholders out, but can add only `{market}`. */
export function compileReplacement(
  message: string,
  original: CompiledMessage,
): { compiled: CompiledMessage; problem?: undefined } | { compiled?: undefined; problem: 'syntax' | 'placeholder' } {
  const known = ['market', ...namesIn(original)];
  try {
    const compiled = compileMessage(message);
    return namesIn(compiled).every((name) => known.includes(name)) ? { compiled } : { problem: 'placeholder' };
  } catch {
    return { problem: 'syntax' };
  }
}

/** The reason why the shop would ignore `message` as a replacement of `original`, if there is one. */
export const checkMessage = (message: string, original: string) =>
  compileReplacement(message, compileMessage(original)).problem;
