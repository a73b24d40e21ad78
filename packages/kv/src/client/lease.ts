import { type CallOptions, type Clock, isIndeterminate, isRetryable, RaftError, type Timer } from '@raft/core';
import { rules } from './arguments.js';

/** Keys that are written with its id end with it: `ttlMs` after the last `keepAlive`, or when it is revoked. */
export interface KvLease extends AsyncDisposable {
  readonly id: string;
  readonly ttlMs: number;
  /** Restarts its time, once. Throws `RAFT_LEASE_EXPIRED` if it has ended. */
  keepAlive(options?: CallOptions): Promise<void>;
  /** Ends it and deletes its keys. Does nothing if it has ended. `await using` calls it. */
  revoke(options?: CallOptions): Promise<void>;
}

/** A lease that renews itself until it is revoked. */
export interface KvRenewedLease extends KvLease {
  /**
   * Aborts with `RAFT_LEASE_EXPIRED` when the lease is revoked, or shortly before it can expire because renewals fail. A process
   * that is paused sees that late.
   */
  readonly signal: AbortSignal;
}

/** Renewals per TTL. */
const renewals = 4;
/** The holder gives up after this share of the TTL, which allows for late timers and for clocks of different speed. */
const trustedShare = 0.95;
const retryAfterMs = 50;

/** `grantedAt` is the time before the grant was sent, so the lease lasts at least `ttlMs` from it. */
export function renewed(lease: KvLease, grantedAt: number, clock: Clock): KvRenewedLease {
  const { id, ttlMs } = lease;
  const lost = new AbortController();
  const { signal } = lost;
  let timers: Timer[] = [];
  let lastError: unknown;

  const end = (why: string): void => {
    for (const timer of timers) timer.cancel();
    lost.abort(new RaftError('RAFT_LEASE_EXPIRED', `lease ${id} ${why}`, { cause: lastError, details: { lease: id } }));
  };

  const extend = (sentAt: number): void => {
    for (const timer of timers) timer.cancel();
    lastError = undefined;
    const leftMs = sentAt + ttlMs * trustedShare - clock.now();
    const expire = (): void => end(`was not renewed within ${ttlMs} ms. Stop the work that it protects`);
    if (leftMs <= 0) expire();
    else
      timers = [
        clock.setTimer(expire, leftMs),
        clock.setTimer(renew, Math.max(0, sentAt + ttlMs / renewals - clock.now())),
      ];
  };

  const renew = (): void => {
    const sentAt = clock.now();
    lease.keepAlive({ signal, timeoutMs: ttlMs }).then(
      () => signal.aborted || extend(sentAt),
      (error: unknown) => {
        if (signal.aborted) return;
        lastError = error;
        if (isRetryable(error) || isIndeterminate(error)) timers[1] = clock.setTimer(renew, retryAfterMs);
        else end(`cannot be renewed (${RaftError.from(error).code}). Stop the work that it protects`);
      },
    );
  };

  const revoke = async (options?: CallOptions, surplus?: unknown): Promise<void> => {
    const call = rules.revoke.check(options, surplus);
    if (!signal.aborted) end('was revoked');
    await lease.revoke(call);
  };

  extend(grantedAt);
  return { ...lease, signal, revoke, [Symbol.asyncDispose]: () => revoke() };
}
