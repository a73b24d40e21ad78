import { isPromise } from 'node:util/types';
import type { MaybePromise } from '@raft/core/storage';

/**
 * A sequence of calls to a driver, written once for synchronous and asynchronous ones: it yields what a call returned
 * and is resumed when that call is done.
 */
export type Steps = Generator<unknown, void, void>;

/** Runs the steps: inside this call as long as they yield plain values, later once one yields a promise. */
export function perform(steps: Steps, first = steps.next()): MaybePromise<void> {
  for (let result = first; result.done !== true; result = steps.next()) {
    if (result.value instanceof Promise || isPromise(result.value)) {
      return result.value.then(
        () => perform(steps),
        (error: unknown) => perform(steps, steps.throw(error)),
      );
    }
  }
}
