const quotes = `"'“”‘’„‚«»`;

export const isQuoted = (text: string): boolean =>
  text.length > 1 && quotes.includes(text.charAt(0)) && quotes.includes(text.charAt(text.length - 1));

/** Trims white space and one pair of quotation marks, for values that cannot contain either. */
export function withoutQuotes(text: string): string {
  const trimmed = text.trim();
  return isQuoted(trimmed) ? trimmed.slice(1, -1).trim() : trimmed;
}

/** Removes the line ends that `echo`, Windows env files and YAML's `|` leave after a value. */
export const withoutLineEnds = (text: string): string => text.replace(/(?<![\r\n])[\r\n]+$/, '');

const flags = new Map([
  ...['true', 't', 'yes', 'y', 'on', '1', 'enable', 'enabled'].map((word) => [word, true] as const),
  ...['false', 'f', 'no', 'n', 'off', '0', 'disable', 'disabled'].map((word) => [word, false] as const),
]);

/** The boolean that `text` spells, or else `text`. */
export const readFlag = (text: string): boolean | string => flags.get(text.toLowerCase()) ?? text;

/** The numbers of YAML 1.2, in which `010` is ten, and digits grouped by underscores. */
const number = /^(?:[-+]?(?:\d+(?:_\d+)*(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?|0x[\da-f]+|0o[0-7]+)$/i;

/** The number that `text` spells, or else `text`. */
export const readNumber = (text: string): number | string =>
  number.test(text) ? Number(text.replaceAll('_', '')) : text;
