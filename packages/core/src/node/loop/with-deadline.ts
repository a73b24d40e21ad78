import type { CallOptions } from '../../api/types.js';
import type { Clock } from '../../contracts/clock.js';
import { TimeoutError } from '../../contracts/errors.js';
import { onAbort } from '../../util/on-abort.js';

/** @internal Settles like `work`, unless the caller's timeout or signal comes first. `work` is not cancelled. */
export function within<T>(work: Promise<T>, clock: Clock, { signal, timeoutMs }: CallOptions = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    const late = (): void => reject(new TimeoutError('the operation did not finish in time', { retryable: true }));
    const timer = timeoutMs === undefined ? null : clock.setTimer(late, timeoutMs);
    const stopListening = onAbort(signal, reject);
    if (signal?.aborted === true) reject(signal.reason);
    work.then(resolve, reject).finally(() => {
      timer?.cancel();
      stopListening();
    });
  });
}
