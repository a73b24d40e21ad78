import { inspect } from 'node:util';

/**
 * A caller's value as text for a message. A template literal would throw for a symbol, or for an object that cannot
 * become a string, such as the JSON `{"toString":1}`.
 */
export function shown(value: unknown): string {
  if (typeof value === 'string') return value;
  if (value instanceof Error && typeof value.message === 'string') return `Error: ${value.message}`;
  return inspect(value, { depth: 0, maxArrayLength: 5, maxStringLength: 40, breakLength: Infinity }).slice(0, 200);
}

/** The same where a number was expected, so that `'2'` does not look like one. */
export function shownNumber(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : shown(value);
}
