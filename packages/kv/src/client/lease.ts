import { type CallOptions, RaftError } from '@raft/core';
import type { Holding, Holdings } from '@raft/core/internal';
import { rules } from './arguments.js';
import { notRenewed, type Renewal, type RenewalOrder, trustedShare } from './renewal.js';

/** A lease. The keys attached to it are deleted `ttlMs` after the last `keepAlive`, or when it is revoked. */
export interface KvLease extends AsyncDisposable {
  readonly id: string;
  readonly ttlMs: number;
  /** Renews the lease once. Throws `RAFT_LEASE_EXPIRED` if it has ended. */
  keepAlive(options?: CallOptions): Promise<void>;
  /** Ends the lease and deletes its keys. Does nothing if it has already ended. `await using` calls this method. */
  revoke(options?: CallOptions): Promise<void>;
}

/** A lease that renews itself until it is revoked. */
export interface KvRenewedLease extends KvLease {
  /**
   * Aborts with `RAFT_LEASE_EXPIRED` when the lease is revoked, when its node begins to stop, or shortly before it can
   * expire because renewals fail. A process that is paused sees that late.
   */
  readonly signal: AbortSignal;
  /** Whether the holder can still rely on it. Unlike `signal`, this is right immediately after a pause. */
  isHeld(): boolean;
  /**
   * @internal Marks a handler that runs under this lease: a stop waits for it, and does not revoke the lease meanwhile.
   */
  inUse(): Disposable;
}

/**
 * The minimum timeout of a revocation. An overdue lease may still exist, because cluster time pauses without a leader.
 */
const leastRevokeMs = 100;
/** If a lease has more time left than this, its revocation uses the node's default timeout. */
const mostRevokeMs = 30_000;

export function renewed(
  lease: KvLease,
  ageMs: number,
  holdings: Holdings,
  start: (order: RenewalOrder) => Renewal,
): KvRenewedLease {
  const { id, ttlMs } = lease;
  const ended = new AbortController();
  const { signal } = ended;
  let forget = (): void => {};
  let isRevoking = false;

  const tell = (why: string, cause?: unknown): void => {
    if (signal.aborted) return;
    ended.abort(new RaftError('RAFT_LEASE_EXPIRED', `lease ${id} ${why}`, { cause, details: { lease: id } }));
  };

  const lost = (why: string, cause?: unknown): void => {
    renewal.stop();
    forget();
    tell(why, cause);
  };

  const isHeld = (): boolean => {
    if (!signal.aborted && renewal.trustedMs() <= 0) lost(notRenewed(ttlMs));
    return !signal.aborted;
  };

  const revoke = async (options?: CallOptions, surplus?: unknown): Promise<void> => {
    const call = rules.revoke.check(options, surplus);
    const leftMs = Math.max(leastRevokeMs, Math.floor(renewal.trustedMs() + ttlMs * (1 - trustedShare)));
    isRevoking = true;
    renewal.stop();
    tell('was revoked');
    try {
      await lease.revoke(
        call?.timeoutMs === undefined && leftMs < mostRevokeMs ? { ...call, timeoutMs: leftMs } : call,
      );
    } catch (error) {
      // A graceful stop has already revoked the lease, or has left it to expire.
      if (!holdings.isGraceful || RaftError.from(error).code !== 'RAFT_STOPPED') throw error;
    } finally {
      forget();
    }
  };

  const holding: Holding = {
    interrupt: (reason) =>
      tell('ends because its process is stopping. Finish the work that it protects, and release it', reason),
    isUnused: () => isRevoking,
    release: (timeoutMs) => revoke({ timeoutMs }),
    abandon: (reason) => lost(`cannot be renewed (${reason.code}). Stop the work that it protects`, reason),
  };
  const renewal = start({ id, ttlMs, ageMs, lost });
  forget = holdings.add(holding);
  isHeld();
  const inUse = (): Disposable => holdings.task(holding);
  return { ...lease, signal, isHeld, inUse, revoke, [Symbol.asyncDispose]: () => revoke() };
}
