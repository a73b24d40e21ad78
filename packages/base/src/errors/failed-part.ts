import { shared } from '../versions/shared.js';

const partsOfErrors = shared('partsOfErrors', new WeakMap<object, string>());

/**
 * Notes that a state machine beside the map has thrown `error`, so that the node's error can name it. Returns `error`, which
 * stays as it is.
 */
export function thrownByPart(part: string, error: unknown): unknown {
  if (error instanceof Object) partsOfErrors.set(error, part);
  return error;
}

export function partThatThrew(error: unknown): string | undefined {
  return error instanceof Object ? partsOfErrors.get(error) : undefined;
}
