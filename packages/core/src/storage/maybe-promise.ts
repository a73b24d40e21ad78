/** Synchronous libraries answer at once, asynchronous ones with a promise. */
export type MaybePromise<T> = T | Promise<T>;

/** Goes on with a result: at once when it is there. */
export function andThen<T, U>(result: MaybePromise<T>, next: (value: T) => MaybePromise<U>): MaybePromise<U> {
  return result instanceof Promise ? result.then(next) : next(result);
}

/** Runs `task`. In the place of what it throws, now or later, what `explain` makes of that is thrown. */
export function explained<T>(task: () => MaybePromise<T>, explain: (error: unknown) => unknown): MaybePromise<T> {
  try {
    const result = task();
    return result instanceof Promise ? result.catch((error: unknown) => Promise.reject(explain(error))) : result;
  } catch (error) {
    throw explain(error);
  }
}
