import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { promiseHooks } from 'node:v8';
import { cancellable } from '@raft/base/helpers';
import { startStream } from '@raft/base/internal';

/** A state machine may make its commands wait for its capture, so the delay must end by itself. */
export const maxDelayMs = 250;
/** How long a delayed stream may take before it counts as stuck. */
const patienceMs = 10_000;

/** The result of `work`, or undefined if it fails or is stuck, as a right stream can be after `startSlowly`. */
export function unlessDisturbed<T>(work: () => Promise<T>): Promise<T | undefined> {
  return cancellable(work, { timeoutMs: patienceMs }).catch(() => undefined);
}

/**
 * Starts a stream as a node does, and runs `meanwhile` before the stream gets the result of the I/O that it has begun.
 * A generator that captures after an `await` is usually faster than the next command, and only fails on a slow disk.
 *
 * It delays only the promises that are made during the start, and that need the event loop to settle. Unlike slow I/O,
 * it delays no events, so a stream that listens for one after an `await` can miss it, and then hang or lose bytes.
 */
export async function startSlowly(
  stream: AsyncIterable<Uint8Array>,
  meanwhile: () => Promise<void>,
): Promise<AsyncIterable<Uint8Array>> {
  let delay: Promise<unknown> | undefined;
  const later = <T>(step: () => T): T | Promise<T> => (delay === undefined ? step() : delay.then(step));
  function then(this: Promise<unknown>, ...handlers: Parameters<Promise<unknown>['then']>): Promise<unknown> {
    const delayed = Promise.prototype.then.call(
      this,
      (value) => later(() => value),
      (error) => later(() => Promise.reject(error)),
    );
    return Promise.prototype.then.apply(delayed, handlers);
  }
  // `await` calls the `then` of a promise only if its `constructor` is not `Promise`.
  const stopHook = promiseHooks.onInit((promise) => {
    // A subclass may need its own methods.
    if (Object.getPrototypeOf(promise) === Promise.prototype) Object.assign(promise, { constructor: undefined, then });
  });
  let started: AsyncIterable<Uint8Array>;
  try {
    started = startStream(stream);
  } finally {
    stopHook();
  }
  // This resumes once no promise can settle without the event loop. Jest's fake timers stop `nextTick`.
  await Promise.race([new Promise((resolve) => process.nextTick(resolve)), turn()]);
  const timer = new AbortController();
  delay = sleep(maxDelayMs, undefined, { signal: timer.signal }).catch(() => {});
  try {
    await meanwhile();
  } finally {
    timer.abort();
  }
  return started;
}
