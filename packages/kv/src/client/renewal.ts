import { type CallOptions, type Clock, isIndeterminate, isRetryable, RaftError, type Timer } from '@raft/base';
import { Backoff } from '@raft/base/helpers';

/**
 * The renewals of one lease.
 * @internal
 */
export interface Renewal {
  /** For how much longer the holder can rely on the lease; 0 or less if it cannot. */
  trustedMs(): number;
  stop(): void;
}

/** @internal */
export interface RenewalOrder {
  readonly id: string;
  readonly ttlMs: number;
  /** The time since the grant or the latest renewal was sent. The lease lasts at least `ttlMs` from then. */
  readonly ageMs: number;
  /** Reports the loss of the lease: at most once, and never after `stop`. `why` completes the message "lease ID …". */
  lost(why: string, cause: unknown): void;
}

/**
 * Renews a node's leases somewhere else than in the caller's event loop.
 * @internal
 */
export interface Renewer {
  /** Resolves when the renewer is ready for a lease with this TTL. */
  prepare(ttlMs: number): Promise<void>;
  start(order: RenewalOrder): Renewal;
}

/** @internal */
export interface RenewalMeans {
  readonly clock: Clock;
  keepAlive(options: CallOptions): Promise<void>;
  /** Renewals are postponed while this returns false. */
  mayRenew?(): boolean;
  /** Called at the start and after each renewal, with the time for which the holder can now rely on the lease. */
  extended?(trustedMs: number): void;
}

/** Renewals per TTL. */
const renewals = 4;
/**
 * Renewal times are rounded down to multiples of this fraction of the TTL, so that the renewals of many leases coincide
 * and share a disk sync.
 */
const stepShare = 1 / (8 * renewals);
/**
 * A Node.js timer can fire this many milliseconds early. The rounding allows for that, because the next renewal would
 * otherwise be due a whole step earlier.
 */
const earlyMs = 2;
/**
 * The holder gives up after this share of the TTL, which allows for late timers and for clocks of different speed.
 * @internal
 */
export const trustedShare = 0.95;

/** @internal */
export function notRenewed(ttlMs: number): string {
  return `was not renewed within ${ttlMs} ms. Stop the work that it protects`;
}

function renewalAfter(sentAt: number, ttlMs: number): number {
  const latest = sentAt + ttlMs / renewals;
  const stepMs = ttlMs * stepShare;
  return Math.min(latest, Math.floor((latest + earlyMs) / stepMs) * stepMs);
}

/**
 * Renews a lease with the timers of this thread.
 * @internal
 */
export function renewLease({ ttlMs, ageMs, lost }: RenewalOrder, means: RenewalMeans): Renewal {
  const { clock } = means;
  const stopped = new AbortController();
  const { signal } = stopped;
  // Keep the retry delay far below the TTL. Otherwise the lease could expire during a delay, after an outage has ended.
  const backoff = new Backoff(clock, { firstMs: 50, maxMs: ttlMs / 50 });
  let timers: Timer[] = [];
  let trustedUntil = 0;
  let lastError: unknown;

  const stop = (): void => {
    for (const timer of timers) timer.cancel();
    stopped.abort(null);
  };

  const end = (why: string): void => {
    stop();
    lost(why, lastError);
  };

  // Count from when the request was sent. The cluster starts the TTL later, when it applies the request, so the holder
  // always gives up first.
  const extend = (sentAt: number): void => {
    for (const timer of timers) timer.cancel();
    lastError = undefined;
    trustedUntil = sentAt + ttlMs * trustedShare;
    means.extended?.(trustedUntil - clock.now());
    timers = [
      clock.setTimer(() => end(notRenewed(ttlMs)), Math.max(0, trustedUntil - clock.now())),
      clock.setTimer(renew, Math.max(0, renewalAfter(sentAt, ttlMs) - clock.now())),
    ];
  };

  const retry = (): void => {
    timers[1] = clock.setTimer(renew, backoff.nextMs());
  };

  const renew = (): void => {
    const sentAt = clock.now();
    // The process was paused past the deadline, so the holder is about to give up. Renewing would only delay other
    // contenders.
    if (sentAt >= trustedUntil) return;
    if (means.mayRenew?.() === false) return retry();
    means.keepAlive({ signal, timeoutMs: ttlMs }).then(
      () => signal.aborted || extend(sentAt),
      (error: unknown) => {
        if (signal.aborted) return;
        lastError = error;
        if (isRetryable(error) || isIndeterminate(error)) retry();
        else end(`cannot be renewed (${RaftError.from(error).code}). Stop the work that it protects`);
      },
    );
  };

  extend(clock.now() - ageMs);
  return { trustedMs: () => trustedUntil - clock.now(), stop };
}
