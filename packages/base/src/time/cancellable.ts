/** The ways to stop waiting for a promise. None of them can stop the work itself. */
import type { CallOptions } from '../api/types.js';
import { onAbort } from '../callbacks/on-abort.js';
import type { Clock } from '../contracts/clock.js';
import { TimeoutError } from '../contracts/errors.js';
import { toNumber } from '../errors/invalid-argument.js';
import { plainTimers } from './pause.js';
import { longestDelayMs } from './system-clock.js';

interface Limits {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number;
  /** Default: the global `setTimeout`. */
  readonly clock?: Pick<Clock, 'setTimer'> | undefined;
}

/**
 * Runs `work`, and rejects with `late()` at the timeout or with the reason of the caller's signal, even if `work` never
 * settles. `onAbandoned` gets that reason at once. Work that has settled before keeps its result.
 */
export async function withDeadline<T>(
  work: () => T | Promise<T>,
  { signal, timeoutMs = Number.POSITIVE_INFINITY, clock = plainTimers }: Limits,
  late: () => unknown,
  onAbandoned?: (reason: unknown) => void,
): Promise<T> {
  if (signal?.aborted === true) throw signal.reason;
  const abandoned = Promise.withResolvers<never>();
  // `work` may abort the signal and then throw, so that the race never begins.
  abandoned.promise.catch(() => {});
  const abandon = (reason: unknown): void => {
    abandoned.reject(reason);
    onAbandoned?.(reason);
  };
  const stopListening = onAbort(signal, abandon);
  // `setTimeout` cannot wait for more than 24 days, so with it a longer timeout counts as none.
  const longestMs = clock === plainTimers ? longestDelayMs : Number.MAX_VALUE;
  const timer = timeoutMs <= longestMs ? clock.setTimer(() => abandon(late()), timeoutMs) : undefined;
  try {
    return await Promise.race([work(), abandoned.promise]);
  } finally {
    timer?.cancel();
    stopListening();
  }
}

/** Like `withDeadline`. `work` gets a signal of its own, which aborts at the same time, so that its listeners do not outlive the call. */
export function cancellable<T>(
  work: (signal: AbortSignal) => T | Promise<T>,
  limits: Limits,
  late: () => unknown = () => new Error(`no response within ${Math.round(limits.timeoutMs!)} ms`),
): Promise<T> {
  const own = new AbortController();
  const abort = (reason: unknown): void => own.abort(reason);
  return withDeadline(() => work(own.signal), limits, late, abort);
}

/** Settles like `work`, unless the timeout or the signal of a user's call comes first. */
export async function withCallOptions<T>(work: Promise<T>, clock: Clock, options?: CallOptions): Promise<T> {
  // A failure of `work` must count as handled even if an option rejects the call.
  work.catch(() => {});
  const timeoutMs = toNumber('timeoutMs', options?.timeoutMs ?? Number.POSITIVE_INFINITY);
  const late = (): Error => new TimeoutError('the operation did not finish in time', { retryable: true });
  return withDeadline(() => work, { signal: options?.signal, timeoutMs, clock }, late);
}

/** Whether `work` resolves or rejects in time. */
export function settlesWithin(timeoutMs: number, work: unknown, clock?: Limits['clock']): Promise<boolean> {
  const settles = () => Promise.allSettled([work]).then(() => true);
  return withDeadline(settles, { timeoutMs, clock }, () => null).catch(() => false);
}
