/** Files of texts: one JSON object of ICU messages by key, like those in config/texts. Pure functions. */
import { checkMessage } from '../../../texts/message';
import { limits } from '../limits';

export type Messages = Record<string, string>;

export const fileBytesMax = 2_000_000;

export class UnreadableFile extends Error {
  constructor(
    readonly reason: 'size' | 'encoding' | 'syntax' | 'content',
    /** The line of a syntax error, if the browser names it. */
    readonly line?: number,
  ) {
    super(reason);
  }
}

/** JSON begins with an ASCII character, so a zero byte reveals UTF-16 without a byte order mark. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** Refuses the "ANSI" of Windows: a wrong guess of its code page would garble letters unnoticed. */
function decode(bytes: Uint8Array): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    throw new UnreadableFile('encoding');
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    // Chromium names the position, Firefox the line, and Safari neither.
    const [, unit, number] = (error as Error).message.match(/at (position|line) (\d+)/) ?? [];
    const line = unit === 'position' ? text.slice(0, Number(number)).split('\n').length : Number(number);
    throw new UnreadableFile('syntax', line || undefined);
  }
}

export type Mistake = 'unknown' | 'notText' | 'length' | 'syntax' | 'placeholder';

/** Returns the reason why `message` cannot replace `original`, if there is one. */
export function mistakeIn(message: unknown, original: string | undefined): Mistake | undefined {
  if (original === undefined) return 'unknown';
  if (typeof message !== 'string') return 'notText';
  return [...message].length > limits.messageLength ? 'length' : checkMessage(message, original);
}

export interface TextFile {
  messages: Messages;
  /** The entries that are left out of `messages`. */
  mistakes: { key: string; mistake: Mistake }[];
}

/** Throws `UnreadableFile`. An empty message counts as not translated. */
export function readTextFile(bytes: Uint8Array, originals: Messages): TextFile {
  const content = parse(decode(bytes));
  const entries = Object.entries(content ?? {}).filter(([, message]) => message !== '');
  if (!entries.some(([key]) => Object.hasOwn(originals, key))) throw new UnreadableFile('content');
  const file: TextFile = { messages: {}, mistakes: [] };
  for (const [key, message] of entries) {
    const mistake = mistakeIn(message, Object.hasOwn(originals, key) ? originals[key] : undefined);
    if (mistake) file.mistakes.push({ key, mistake });
    else file.messages[key] = (message as string).replaceAll('\r\n', '\n');
  }
  return file;
}

export const writeTextFile = (messages: Messages) => `${JSON.stringify(messages, null, 2)}\n`;

/** Keeps only what differs from the built-in texts: the document stays small, and later releases improve the rest. */
export const ownTextsOf = (messages: Messages, builtIn: Messages): Messages =>
  Object.fromEntries(Object.entries(messages).filter(([key, message]) => message !== '' && message !== builtIn[key]));
