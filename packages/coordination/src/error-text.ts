/**
 * The stored form of what a handler has thrown. Of an error and its causes, it has only the name, message and code,
 * because other properties can hold credentials, as the request of an HTTP client's error does. Nothing here throws.
 */

const maxLength = 2_000;
const maxCauses = 8;
/** The causes have a separate length limit, so that they are kept even if the message is long. */
const maxCausesLength = 1_200;

/** Reads a property of a thrown value, whose getters may throw too. */
export function fieldOf(thrown: unknown, name: string | number): unknown {
  try {
    return Object(thrown)[name];
  } catch {
    return undefined;
  }
}

const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

/**
 * Formats an error as `name: message (code)`, truncated to `length`. `fallback` is used if it has neither name nor
 * message.
 */
function titleOf(error: unknown, length: number, fallback = ''): string {
  if (error !== Object(error)) return textOf(error).slice(0, length);
  const [name, message, code = ''] = ['name', 'message', 'code'].map((field) => textOf(fieldOf(error, field)));
  const suffix = code === '' ? '' : ` (${code.slice(0, 60)})`;
  return (([name, message].filter(Boolean).join(': ') || fallback).slice(0, length - suffix.length) + suffix).trim();
}

/** The chain of causes, and the parts of an `AggregateError`, as a suffix for the error's own message. */
export function causesText(error: unknown): string {
  const found = new Set([error]);
  for (const one of found) {
    const parts = fieldOf(one, 'name') === 'AggregateError' ? fieldOf(one, 'errors') : undefined;
    for (const cause of [fieldOf(one, 'cause'), ...[0, 1, 2, 3].map((i) => fieldOf(parts, i))]) {
      if (cause !== undefined && found.size <= maxCauses) found.add(cause);
    }
  }
  const separator = '; caused by ';
  const causes = [...found].slice(1);
  const titles = causes.map((cause) => titleOf(cause, Math.floor(maxCausesLength / causes.length) - separator.length));
  return titles.map((title) => title && separator + title).join('');
}

/**
 * Formats a thrown value for storage. The causes follow the message directly, because lists of jobs show only the first
 * line. The error's own stack comes last.
 */
export function errorText(error: unknown): string {
  if (error !== Object(error)) return String(error).slice(0, maxLength);
  const causes = causesText(error);
  const title = titleOf(error, maxLength - causes.length, 'an object without a name or message');
  const lines = textOf(fieldOf(error, 'stack')).split('\n');
  return [title + causes, ...lines.filter((line) => /^\s+at /.test(line))].join('\n').slice(0, maxLength);
}
