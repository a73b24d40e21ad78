import { RaftError } from '../contracts/errors.js';

/** Where libraries put an error's code. */
const codeFields = ['code', 'errno', 'errcode', 'statusCode'] as const;

/** How many levels of `cause` are copied. There must be a limit, because causes can form a cycle. */
const maxCauses = 8;

/** Removes the user and the password from every URL in the text, also if a `/` in the password makes the URL invalid. */
export const withoutCredentials = (text: string): string =>
  text.replace(/\b(https?:\/\/)(?:[^\s/:[]*:(?!\d*(?:[/,\s]|$))\S*|[^\s/]*)@/gi, '$1');

/**
 * A copy of another library's error with only its name, message, code, stack and cause. Loggers print every field of an
 * error, and a field such as `response` leads to the request, with its token and its TLS key.
 */
export function reduceError(error: unknown, depth = 0): unknown {
  if (typeof error !== 'object' || error === null || error instanceof RaftError) return error;
  const { name = 'Error', message, stack, cause, errors } = error as Partial<AggregateError>;
  // When every address of a host refuses, Node's error has no message, only a list of errors.
  const text = String(message || (Array.isArray(errors) ? errors.join('; ') : ''));
  const options = cause === undefined || depth === maxCauses ? {} : { cause: reduceError(cause, depth + 1) };
  const reduced = new Error(withoutCredentials(text), options);
  Object.defineProperty(reduced, 'name', { value: String(name), writable: true, configurable: true });
  if (typeof stack === 'string') reduced.stack = withoutCredentials(stack);
  for (const field of codeFields) {
    const code: unknown = Reflect.get(error, field);
    if (typeof code === 'string' || typeof code === 'number') Reflect.set(reduced, field, code);
  }
  return reduced;
}
