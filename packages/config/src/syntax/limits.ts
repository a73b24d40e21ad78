/** The limits of one configuration file. They are stated in docs/reference/configuration.md. */
export const limits = {
  bytes: 1_024 * 1_024,
  /** Levels of nested sections and lists. */
  depth: 64,
  /** Keys and list items, counted after aliases are expanded. */
  keys: 20_000,
  aliases: 1_000,
} as const;

/** Why a text cannot be read. It never quotes a value, which may be a secret. */
export class TextError extends Error {
  /**
   * @param found completes "the file …"
   * @param must completes "but must …"
   */
  constructor(
    readonly found: string,
    readonly must: string,
    readonly line: number | null = null,
  ) {
    super(`${found}, but must ${must}`);
  }
}

const exceeded: Readonly<Record<keyof typeof limits, readonly [found: string, limit: string]>> = {
  bytes: ['is too large', '1MiB'],
  depth: ['is nested too deeply', `${limits.depth} levels`],
  keys: ['has too many keys', `${limits.keys} keys and list items`],
  aliases: ['has too many aliases', `${limits.aliases} aliases`],
};

export function limitError(name: keyof typeof limits, line: number | null, isExpanded = false): TextError {
  const [found, limit] = exceeded[name];
  return new TextError(
    isExpanded ? `${found} once its aliases are expanded` : found,
    `stay within the limit of ${limit}`,
    line,
  );
}
