/** The names and list positions that lead to a value. */
export type Path = readonly (string | number)[];

/** In the usual notation: `peers[1].port`. */
export function pathText(path: Path): string {
  return path.reduce<string>((text, part) => {
    if (typeof part === 'number') return `${text}[${part}]`;
    return text === '' ? part : `${text}.${part}`;
  }, '');
}

/** A key for a message. It is cut where a missing space may have joined it to its value, which may be a secret. */
export const printableKey = (name: string): string => name.replace(/(?<=^.{64}|[:= ]).+/s, '…');

/**
 * Whether a name consists of words, as keys do. A comma, a colon or a line break turns a part of an unquoted secret into
 * a key, and such a part must not be shown.
 */
export const isWords = (name: string): boolean => /^(?:[a-z_.-]+|[a-z]+(?:[A-Z][a-z]+)+|[A-Z_]+)(?:[:= ]|$)/.test(name);

/** The key that contains `path`. A list counts as one value. */
export function keyOf(path: Path): string[] {
  const item = path.findIndex((part) => typeof part === 'number');
  return path.slice(0, item === -1 ? path.length : item).map(String);
}

/** Parsed YAML or JSON. */
export type Tree = Readonly<Record<string, unknown>>;

export function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value at `path`, or undefined. */
export function valueAt(tree: unknown, path: Path): unknown {
  return path.reduce<unknown>((value, part) => {
    const holder = typeof part === 'number' ? Array.isArray(value) : isTree(value);
    // `holder` shows that `part` can index the value.
    return holder && Object.hasOwn(value as object, part)
      ? (value as Record<string | number, unknown>)[part]
      : undefined;
  }, tree);
}
