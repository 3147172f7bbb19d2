/** A plain message is its own text, and needs no parser. */
export const isPlain = (message: string) => !/\{|''/.test(message);
