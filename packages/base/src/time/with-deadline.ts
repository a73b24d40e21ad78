import type { CallOptions } from '../api/types.js';
import { onAbort } from '../callbacks/on-abort.js';
import type { Clock, Timer } from '../contracts/clock.js';
import { TimeoutError } from '../contracts/errors.js';
import { toNumber } from '../errors/invalid-argument.js';

/** Settles like `work`, unless the caller's timeout or signal comes first. `work` is not cancelled. */
export function within<T>(work: Promise<T>, clock: Clock, options?: CallOptions): Promise<T> {
  return new Promise((resolve, reject) => {
    let timer: Timer | undefined;
    let stopListening: (() => void) | undefined;
    // Attach the handlers before reading the options, so that a failure of `work` is handled even if an invalid option
    // rejects the call.
    work.then(resolve, reject).finally(() => {
      timer?.cancel();
      stopListening?.();
    });
    const { signal, timeoutMs = null } = options ?? {};
    const late = (): void => reject(new TimeoutError('the operation did not finish in time', { retryable: true }));
    if (timeoutMs !== null) timer = clock.setTimer(late, toNumber('timeoutMs', timeoutMs));
    stopListening = onAbort(signal, reject);
    if (signal?.aborted === true) reject(signal.reason);
  });
}
