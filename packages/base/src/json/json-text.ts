import { randomUUID } from 'node:crypto';
import { shared } from '../versions/shared.js';

/*
 * A state machine that stores JSON as text should not parse it for a server that writes it out again. So a property can be given as
 * text: it is parsed if a program reads it, and `stringify` copies the text into its output.
 */

/** An object with a `value`, which may itself have been defined by `defineJsonText`. */
export interface Holder {
  readonly value: unknown;
}

/** While `substitute` is set, reading an unparsed property returns its result instead of parsing the text. */
const reading = shared<{ substitute: ((text: string) => string) | null }>('jsonText', { substitute: null });

/** The placeholder for unparsed text. It is random, so that no value can contain it. */
const mark = randomUUID();
const marks = new RegExp(`"${mark}(\\d+)"`, 'g');

/** Adds a property whose value is parsed when it is first read. `text` must be valid JSON. */
export function defineJsonText(holder: object, name: string, text: string): void {
  let parsed: { readonly value: unknown } | undefined;
  Object.defineProperty(holder, name, {
    enumerable: true,
    configurable: true,
    get(): unknown {
      if (parsed === undefined && reading.substitute !== null) return reading.substitute(text);
      parsed ??= { value: JSON.parse(text) };
      return parsed.value;
    },
    set(value: unknown) {
      parsed = { value };
    },
  });
}

const asText = (text: string): string => text;

/** Runs `read`. Meanwhile, unparsed properties return their JSON text instead of being parsed. */
export function withoutParsing<A, T>(read: (argument: A) => T, argument: A, replace = asText): T {
  const outer = reading.substitute;
  reading.substitute = replace;
  try {
    return read(argument);
  } finally {
    reading.substitute = outer;
  }
}

/** The texts that the running calls of `stringify` have replaced by marks. A `toJSON` method can start another call. */
const texts: string[] = [];
const markFor = (text: string): string => `${mark}${texts.push(text) - 1}`;
const textFor = (_: string, at: string): string => texts[Number(at)]!;
const stringifyValue = ({ value }: Holder): string | undefined => JSON.stringify(value);

/** `JSON.stringify` of the holder's value, which leaves the properties of `defineJsonText` unparsed. */
export function stringify(holder: Holder): string | undefined {
  const { length } = texts;
  try {
    const json = withoutParsing(stringifyValue, holder, markFor);
    return texts.length === length ? json : json?.replace(marks, textFor);
  } finally {
    if (texts.length > length) texts.length = length;
  }
}
