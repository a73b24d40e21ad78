import { randomUUID } from 'node:crypto';

/*
 * A state machine that stores JSON as text should not parse it for a server that writes it out again. So a property can be given as
 * text: it is parsed if a program reads it, and `stringify` copies the text into its output.
 */

/** While it is set, a property that is still text reads as what this returns. */
let substitute: ((text: string) => string) | null = null;

/** Random, so that no value can contain it. */
const mark = randomUUID();
const marks = new RegExp(`"${mark}(\\d+)"`, 'g');

/**
 * Adds a property whose value is parsed when it is first read. `text` must be valid JSON.
 *
 * @internal For `@raft/kv`.
 */
export function defineJsonText(holder: object, name: string, text: string): void {
  let parsed: { readonly value: unknown } | undefined;
  Object.defineProperty(holder, name, {
    enumerable: true,
    configurable: true,
    get(): unknown {
      if (parsed === undefined && substitute !== null) return substitute(text);
      parsed ??= { value: JSON.parse(text) };
      return parsed.value;
    },
    set(value: unknown) {
      parsed = { value };
    },
  });
}

/** Runs `read`, for which properties that are still text read as that text. */
export function withoutParsing<T>(read: () => T, replace = (text: string): string => text): T {
  const outer = substitute;
  substitute = replace;
  try {
    return read();
  } finally {
    substitute = outer;
  }
}

/** `JSON.stringify` of what `read` returns, which leaves the properties of `defineJsonText` unparsed. */
export function stringify(read: () => unknown): string | undefined {
  const texts: string[] = [];
  const json: string | undefined = withoutParsing(
    () => JSON.stringify(read()),
    (text) => `${mark}${texts.push(text) - 1}`,
  );
  return texts.length === 0 ? json : json?.replace(marks, (_, at: string) => texts[Number(at)]!);
}
