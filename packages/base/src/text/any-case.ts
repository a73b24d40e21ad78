/** The source of a pattern for any of `words` in any letter case. Patterns in a JSON Schema have no flags. */
export const anyCase = (words: string): string =>
  words.replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);
