import { isPromise } from 'node:util/types';

/** Calls a user's listener without waiting for it. `onError` gets what it throws, or rejects with. */
export function notify<T>(listener: (value: T) => unknown, value: T, onError: (error: unknown) => void): void {
  try {
    const result = listener(value);
    if (isPromise(result)) result.catch(onError);
  } catch (error) {
    onError(error);
  }
}
