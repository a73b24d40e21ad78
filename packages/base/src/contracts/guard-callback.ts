import { isPromise } from 'node:util/types';

function isNativePromise(value: unknown): boolean {
  return value instanceof Promise || isPromise(value);
}

/**
 * Calls a user's callback that nothing waits for, so that its failure cannot end the process. `onError` gets what it
 * throws or rejects with, and by default drops that. Returns the callback's result, or undefined if it threw.
 *
 * `canReject` selects the results whose rejection is caught. The default leaves other objects with a `then` method
 * alone, because calling that can start work, such as a query.
 */
export function guardCallback<T>(
  callback: () => T,
  onError: (error: unknown) => void = () => {},
  canReject: (result: unknown) => boolean = isNativePromise,
): T | undefined {
  try {
    const result = callback();
    if (canReject(result)) (result as PromiseLike<unknown>).then(undefined, onError);
    return result;
  } catch (error) {
    onError(error);
    return undefined;
  }
}
