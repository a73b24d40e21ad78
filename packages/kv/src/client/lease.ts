import { type CallOptions, RaftError } from '@raft/base';
import type { Holding, Holdings } from '@raft/base/internal';
import { AbandonedLeases, isUnanswered, type LeaseHost } from './abandoned-leases.js';
import { rules } from './arguments.js';
import { notRenewed, type Renewal, type RenewalOrder, renewLease, trustedShare } from './renewal.js';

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
   * Aborts with `RAFT_LEASE_EXPIRED` when the lease is revoked, when its node stops, or shortly before it can
   * expire because renewals fail. A process that is paused sees that late.
   */
  readonly signal: AbortSignal;
  /** Whether the holder can still rely on it. Unlike `signal`, this is right immediately after a pause. */
  isHeld(): boolean;
  /**
   * @internal Marks a handler that runs under this lease: a stop waits for it, and does not revoke the lease meanwhile.
   */
  inUse(): Disposable;
  /** @internal From now on, the start of a stop does not abort `signal`. The holder has another signal for that. */
  ignoreStop(): void;
}

/** @internal A renewed lease as a recipe gets it. */
export interface OwnLease extends KvRenewedLease {
  /**
   * Sets the single callback for the end of the lease. It runs when `signal` would abort, but saves the cost of
   * creating that `AbortSignal`.
   */
  onEnd(listener: () => void): void;
  /** Whether it may have expired before it was revoked. Unlike with `isHeld`, the start of a stop does not count. */
  mayBeLost(): boolean;
}

export interface LeaseClient {
  keepAlive(lease: string, options?: CallOptions): Promise<void>;
  revoke(lease: string, options?: CallOptions): Promise<unknown>;
}

/**
 * The minimum timeout of a revocation. An overdue lease may still exist, because cluster time pauses without a leader.
 */
const leastRevokeMs = 100;
/** If a lease has more time left than this, its revocation uses the node's default timeout. */
const mostRevokeMs = 30_000;

export function leaseOf(client: LeaseClient, id: string, ttlMs: number): KvLease {
  const revoke = async (...rest: [CallOptions?]): Promise<void> => {
    await client.revoke(id, ...rest);
  };
  const keepAlive = (...rest: [CallOptions?]): Promise<void> => client.keepAlive(id, ...rest);
  return { id, ttlMs, keepAlive, revoke, [Symbol.asyncDispose]: () => revoke() };
}

/** A lease whose revocation, if the cluster does not respond, is repeated in the background until the node stops. */
export function managedLeaseOf(host: LeaseHost & { readonly client: LeaseClient }, id: string, ttlMs: number): KvLease {
  const { client } = host;
  const revoke: LeaseClient['revoke'] = (...call) =>
    client.revoke(...call).catch((error: unknown) => {
      if (isUnanswered(error) && !client.holdings.stopping.aborted) AbandonedLeases.add(host, id);
      throw error;
    });
  return leaseOf({ keepAlive: (...call) => client.keepAlive(...call), revoke }, id, ttlMs);
}

/** Starts to renew a lease whose grant was sent at `sentAt`. */
export async function keepRenewed(
  lease: KvLease,
  sentAt: number,
  { node, client, call }: LeaseHost & { readonly call: CallOptions },
): Promise<OwnLease> {
  const { clock, holdings } = client;
  let since = sentAt;
  // A slow grant, as during an election, may have used up most of the TTL. So renew the lease before returning it.
  if (clock.now() - since >= lease.ttlMs / 2) {
    since = clock.now();
    await lease.keepAlive(call.signal && { signal: call.signal });
  }
  const start = (order: RenewalOrder): Renewal =>
    node.renewer?.start(order) ?? renewLease(order, { clock, keepAlive: lease.keepAlive });
  return renewed(lease, clock.now() - since, holdings, start);
}

function renewed(lease: KvLease, ageMs: number, holdings: Holdings, start: (order: RenewalOrder) => Renewal): OwnLease {
  const { id, ttlMs } = lease;
  // The signal and its error are created on demand. Most holders never use them, and they cost more than the rest of a
  // short hold.
  let controller: AbortController | undefined;
  let ending: (() => RaftError) | undefined;
  let onEnd = (): void => {};
  let forget = (): void => {};
  let isRevoking = false;
  let isLost = false;
  let ignoresStop = false;

  const tell = (why: string, cause?: unknown): void => {
    if (ending !== undefined) return;
    ending = () => new RaftError('RAFT_LEASE_EXPIRED', `lease ${id} ${why}`, { cause, details: { lease: id } });
    controller?.abort(ending());
    onEnd();
  };

  const lost = (why: string, cause?: unknown): void => {
    isLost ||= !isRevoking;
    renewal.stop();
    forget();
    tell(why, cause);
  };

  const isHeld = (): boolean => {
    if (ending === undefined && renewal.trustedMs() <= 0) lost(notRenewed(ttlMs));
    return ending === undefined;
  };

  const mayBeLost = (): boolean => isLost || (!isRevoking && renewal.trustedMs() <= 0);

  const revoke = async (options?: CallOptions, surplus?: unknown): Promise<void> => {
    const call = rules.revoke.check(options, surplus);
    const leftMs = Math.max(leastRevokeMs, Math.floor(renewal.trustedMs() + ttlMs * (1 - trustedShare)));
    isLost = mayBeLost();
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

  const tellOfStop = (reason: RaftError): void => {
    if (ignoresStop) return;
    tell('ends because its process is stopping. Finish the work that it protects, and release it', reason);
  };

  const holding: Holding = {
    interrupt: holdings.runs.deferred(tellOfStop),
    isUnused: () => isRevoking,
    release: (timeoutMs) => revoke({ timeoutMs }),
    abandon: (reason) => lost(`cannot be renewed (${reason.code}). Stop the work that it protects`, reason),
  };
  const renewal = start({ id, ttlMs, ageMs, lost });
  forget = holdings.add(holding);
  isHeld();
  const inUse = (): Disposable => holdings.task(holding);
  return {
    id,
    ttlMs,
    keepAlive: lease.keepAlive,
    get signal() {
      controller ??= new AbortController();
      if (ending !== undefined && !controller.signal.aborted) controller.abort(ending());
      return controller.signal;
    },
    onEnd(listener) {
      onEnd = listener;
    },
    ignoreStop() {
      ignoresStop = true;
    },
    isHeld,
    mayBeLost,
    inUse,
    revoke,
    [Symbol.asyncDispose]: () => revoke(),
  };
}
