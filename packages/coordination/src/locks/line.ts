/**
 * The waiting line behind locks, semaphores and elections. Each contender appends a key with its own lease, and the
 * first `permits` keys hold. A key never gains a predecessor, so a stale read can delay a contender but never admit one
 * too many.
 */

import { RaftError } from '@raft/core';
import type { JsonValue, KvCondition, KvEntry, KvKeys, KvRenewedLease } from '@raft/kv';
import { lockGuard } from '@raft/kv/internal';
import type { Kv } from '../keys.js';
import { checkCallback, rules } from '../rules.js';
import { isTransient, nextEvent, Scope, withSignal } from '../waiting.js';
import { isEmpty, nextProof, surveyOf } from './agreement.js';

/** A lock, a permit of a semaphore, or a leadership. `await using` releases it. */
export interface Held extends AsyncDisposable {
  /** The fencing token: greater than that of every contender that came earlier. */
  readonly token: number;
  /** Aborts with `RAFT_LEASE_EXPIRED` when it is released or may be lost, and when the node begins to stop. */
  readonly signal: AbortSignal;
  /** Whether the lock is still held. Unlike `signal`, this is correct immediately after a pause of the process. */
  isHeld(): boolean;
  /** A condition for `kv.txn` that is true only while it is held, for a client of this cluster in any namespace. */
  readonly guard: KvCondition<never>;
  /**
   * Releases the lock. Idempotent. If the cluster cannot be reached, it resolves by the time that the lease expires.
   */
  release(): Promise<void>;
  /** @internal See `KvRenewedLease.inUse`. */
  inUse(): Disposable;
}

export interface Line {
  readonly prefix: string;
  readonly permits: number;
  readonly ttlMs: number;
  /** What others can read about this contender. */
  readonly value: JsonValue;
  /** Set if contenders can differ in `permits`: the prefix of the keys that mark those with this number. */
  readonly markers?: string;
}

/** The value of a contender's key. */
export type Place = { readonly permits: number; readonly value: JsonValue };

/**
 * The delay before a holder watches its key, so that short holds need no watch. The watch replays from the acquisition.
 */
const watchAfterMs = 20;
/** How long a contender that gives up waits for its key to be removed. */
const leaveWithinMs = 1_000;

/** A contender whose turn has come. `index` is a revision at which its key is known to exist. */
export interface Turn {
  readonly key: string;
  readonly version: number;
  readonly sequence: number;
  readonly index: number;
}

/**
 * Makes one attempt to acquire. If `waits` is false, returns null when all permits are taken; that requires a line
 * without `markers`.
 */
export function enter(kv: Kv, line: Line, waits: boolean, signal: AbortSignal | undefined): Promise<Held | null> {
  return contend(kv, line.ttlMs, signal, async (lease, limit) => {
    const joined = await join(kv, line, waits, lease, limit);
    if (joined === null) return null;
    const [{ entries: ahead }, own] = joined;
    return { ...own, index: await waitForTurn(kv, line, own.key, ahead, own.version, limit) };
  });
}

/** Grants a lease for the contender's key, and revokes it again unless `awaitTurn` acquires the lock. */
export async function contend(
  kv: Kv,
  ttlMs: number,
  signal: AbortSignal | undefined,
  awaitTurn: (lease: string, signal: AbortSignal) => Promise<Turn | null>,
): Promise<Held | null> {
  const lease = await kv.grant({ ttlMs, renew: true, ...withSignal(signal) });
  let held: Held | null = null;
  try {
    using scope = new Scope(signal, lease.signal);
    const turn = await awaitTurn(lease.id, scope.signal);
    if (turn === null) return null;
    scope.signal.throwIfAborted();
    held = hold(kv, lease, turn);
    return held;
  } finally {
    if (held === null) await lease.revoke({ timeoutMs: leaveWithinMs }).catch(() => {});
  }
}

/** Appends the contender's key. Returns its nearest predecessors and the key. */
async function join(kv: Kv, line: Line, waits: boolean, lease: string, signal: AbortSignal) {
  const { prefix, permits, value, markers } = line;
  const place: Place = { permits, value };
  const steps = [
    { type: 'range', prefix, reverse: true, limit: permits },
    { type: 'append', prefix, value: place, lease },
  ] as const;
  if (markers === undefined) {
    const isFree = waits ? [] : [{ prefix, op: '<', count: permits } as const];
    const joined = await kv.txn({ if: isFree, then: steps }, { signal });
    return joined.ok ? joined.results : null;
  }
  const then = [...steps, { type: 'set', key: markers + lease, value: true, lease }] as const;
  for (let proof = isEmpty(prefix); ; ) {
    const joined = await kv.txn({ if: [proof], then, else: surveyOf(prefix, markers) }, { signal });
    if (joined.ok) return joined.results;
    proof = nextProof({ prefix, permits, markers }, joined.results);
  }
}

/**
 * Watches only the nearest predecessors, so that a release wakes few waiters. Returns the revision that showed the
 * turn.
 */
async function waitForTurn(
  kv: Kv,
  { prefix, permits }: Line,
  key: string,
  nearest: readonly KvEntry<unknown>[],
  enteredAt: number,
  signal: AbortSignal,
): Promise<number> {
  const end = `${key}\0`;
  let [ahead, revision] = [nearest, enteredAt];
  while (ahead.length >= permits) {
    const start = ahead.at(-1)!.key;
    revision = await nextChange(kv, { start, end }, revision, signal);
    const range = { prefix, end, reverse: true, limit: permits + 1 };
    const [own, ...others] = (await kv.range(range, { consistency: 'local', minIndex: revision, signal })).entries;
    if (own?.key !== key) throw removed(key);
    ahead = others;
  }
  return revision;
}

/**
 * Waits until these keys change after `revision`, and returns a revision that includes the change. May wake spuriously.
 */
export function nextChange(kv: Kv, keys: KvKeys, revision: number, signal: AbortSignal): Promise<number> {
  return nextEvent(kv, { ...keys, from: revision + 1, signal }).catch((error: unknown) => {
    // A watch that resumes on another node may find its position compacted. That must not cost the place in the line.
    if (RaftError.from(error).code !== 'RAFT_COMPACTED' || signal.aborted) throw error;
    return kv.revision({ signal });
  });
}

function hold(kv: Kv, lease: KvRenewedLease, { key, version, sequence: token, index }: Turn): Held {
  const lost = new Scope(lease.signal);
  const { signal } = lost;
  const watch = (): void => {
    nextEvent(kv, { key, from: index + 1, signal }).then(
      () => lost.abort(removed(key)),
      // Ignore a failed watch: the renewals still detect the loss of the lease.
      () => {},
    );
  };
  const timer = kv.clock.setTimer(watch, watchAfterMs);
  let released: Promise<void> | undefined;
  const release = async (argument?: unknown): Promise<void> => {
    checkCallback(rules.release, argument);
    released ??= revokeQuietly(lease);
    return released;
  };
  signal.addEventListener('abort', () => timer.cancel());
  const isHeld = (): boolean => lease.isHeld() && !signal.aborted;
  const guard = lockGuard(kv.prefix, key, version);
  return { token, signal, guard, isHeld, inUse: lease.inUse, release, [Symbol.asyncDispose]: release };
}

/** A lease that cannot be revoked now is no longer renewed, and ends by itself. */
export async function revokeQuietly(lease: KvRenewedLease): Promise<void> {
  try {
    await lease.revoke();
  } catch (error) {
    if (!isTransient(error) && RaftError.from(error).code !== 'RAFT_STOPPED') throw error;
  }
}

export function removed(key: string): RaftError {
  const message = `${key} was removed: its lease has expired or was revoked. Stop the work that it protects`;
  return new RaftError('RAFT_LEASE_EXPIRED', message, { details: { key } });
}
