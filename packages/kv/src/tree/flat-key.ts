/**
 * Concatenates two non-empty strings into one contiguous (flat) string. V8 represents `a + b` and `a.slice()` as
 * references to other strings, which keeps those alive and makes every comparison several times slower.
 */
export const flatKey = (head: string, tail: string): string => [head, tail].join('');

/** Copies a sliced string, so that it no longer keeps its parent alive. */
export const flatCopy = (text: string): string => flatKey(text.slice(0, 1), text.slice(1));
