import { isUint8Array } from 'node:util/types';
import {
  type ApplyOptions,
  type ApplyResult,
  type Clock,
  RaftError,
  type ReadOptions,
  systemClock,
  type WatchBatch,
} from '@raft/core';
import type { JsonFields, JsonValue } from '../json.js';
import type { KvLimitChanges, KvUsage, TxnOutcome } from '../protocol.js';
import type { KvCondition, KvExpiry, KvLeaseStatus, KvOperation, KvTxn, KvTxnResult } from '../txn-types.js';
import type { KvCommand, KvEntry, KvEvent, KvExpectation, KvKeys, KvPage, KvRange, KvResult } from '../types.js';
import { fromWire, pageFromWire, resultsFromWire, txnToWire } from './bytes.js';
import { type KvLease, type KvRenewedLease, renewed } from './lease.js';
import { applyOnce, checked, inOrder, type KvNode, leaseExpired, notProposed, query, typedError } from './node.js';
import { type KvWatchOptions, watchBatches, watchEvents } from './watch.js';

/** The result of a write and its log index. Pass the index as `minIndex` to read the write on another node. */
export type KvWritten<V = JsonValue> = KvResult<V> & { readonly index: number };
/** The result of an unconditional write, which always succeeds. */
export type KvDone = Extract<KvWritten, { ok: true }>;

export interface KvSetOptions extends ApplyOptions, KvExpiry {}

export interface KvDeleteOptions<V = JsonValue> extends ApplyOptions {
  /** Delete only if this condition holds. Default: delete unconditionally. */
  readonly expect?: KvExpectation<V>;
}

export interface KvReadOptions extends ReadOptions {
  /** Reads the state after this log index. Throws `RAFT_COMPACTED` if the history no longer has it. Default: the current state. */
  readonly revision?: number;
}

export interface KvGrantOptions extends ApplyOptions {
  readonly ttlMs: number;
  /** Renews the lease in the background until it is revoked, which keeps the process alive. Default false. */
  readonly renew?: boolean;
}

export interface KvHistory {
  /** The lowest `from` that every watch can have. Keys whose values were not dropped can be watched from earlier. */
  readonly oldestRevision: number;
  readonly changes: number;
  /** The oldest revisions are compacted when there are more changes than this. Default 1,000,000. */
  readonly maxChanges: number;
  /** Replaced values are dropped when they take more bytes than this. Default 64 MiB. */
  readonly maxBytes: number;
  /** In a cluster that was restored or recovered: its first revision. Keys with a lower version were inherited. */
  readonly restoredRevision?: number;
}

/**
 * A client for the cluster's key-value map, usable through any node. Throws the errors of `apply` and `read`. An
 * invalid command is rejected with `RAFT_INVALID_COMMAND` before it is proposed.
 *
 * `V` is the type of the values; include `Uint8Array` for bytes. It is not checked at run time.
 */
export class KvClient<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue> {
  /** Times the renewal of leases, and the recipes of `@raft/coordination`. Replace it to test in virtual time. */
  readonly clock: Clock;
  readonly #node: KvNode;

  constructor(node: KvNode, { clock = systemClock }: { readonly clock?: Clock } = {}) {
    this.#node = node;
    this.clock = clock;
  }

  /** Reads `key`; returns null if it is absent. Linearizable by default. */
  async get(key: string, options?: KvReadOptions): Promise<KvEntry<V> | null> {
    return fromWire((await query<KvEntry<V> | null>(this.#node, { type: 'get', key, ...at(options) }, options)).value);
  }

  /** Sets a key unconditionally. Without `lease` or `ttlMs` it no longer expires. */
  async set(key: string, value: V, options?: KvSetOptions): Promise<KvDone> {
    if (isPlain(value, options))
      return done(await this.#change({ type: 'set', key, value: value as JsonValue }, options));
    return done(await this.#changeIf(key, undefined, { type: 'set', key, value, ...expiryOf(options) }, options));
  }

  /**
   * Sets many keys in one write and returns one result each. Not atomic: other writes may interleave, and some may
   * fail.
   */
  async setMany(
    entries: readonly { readonly key: string; readonly value: V }[],
    options?: KvSetOptions,
  ): Promise<PromiseSettledResult<KvDone>[]> {
    if (entries.every(({ value }) => isPlain(value, options))) {
      const commands = entries.map(({ key, value }) =>
        checked<KvCommand>({ type: 'set', key, value: value as JsonValue }),
      );
      return (await this.#node.applyMany(commands, inOrder(this.#node, options))).map((outcome) =>
        outcome.status === 'rejected'
          ? { status: 'rejected', reason: typedError(outcome.reason) }
          : { status: 'fulfilled', value: done(written(outcome.value)) },
      );
    }
    if (options?.session !== undefined && 'sequence' in options.session) {
      throw notProposed('setMany with bytes or an expiry takes no sequence number: use txn');
    }
    for (const { key, value } of entries)
      checked(txnToWire({ then: [{ type: 'set', key, value, ...expiryOf(options) }] }));
    return Promise.allSettled(entries.map(({ key, value }) => this.set(key, value, options)));
  }

  /** Compare-and-set. The expectation is `{ version }`, `{ value }`, or `{ version: 0 }` for an absent key. */
  cas(key: string, expect: KvExpectation<V>, value: V, options?: KvSetOptions): Promise<KvWritten<V>> {
    if (isPlain(value, options) && !expectsBytes(expect)) {
      return this.#change({ type: 'cas', key, expect, value } as KvCommand, options);
    }
    return this.#changeIf(key, { ...expect, key }, { type: 'set', key, value, ...expiryOf(options) }, options);
  }

  /** Removes a key; `existed` tells whether it was there. */
  delete(key: string, { expect, ...options }: KvDeleteOptions<V> = {}): Promise<KvWritten<V>> {
    if (expect === undefined) return this.#change({ type: 'delete', key }, options);
    if (expectsBytes(expect)) return this.#changeIf(key, { ...expect, key }, { type: 'delete', key }, options);
    return this.#change({ type: 'delete', key, expect } as KvCommand, options);
  }

  /** Removes the keys of a prefix or range, atomically. */
  async deleteRange(
    keys: KvKeys,
    options?: ApplyOptions,
  ): Promise<{ readonly deleted: number; readonly index: number }> {
    const step = { ...keys, type: 'deleteRange' } as const;
    const { results, index } = await this.txn({ then: [step] }, options);
    return { deleted: results[0].deleted, index };
  }

  /** Runs `then` if all conditions of `if` hold, and `else` otherwise: atomically, and once. */
  txn<const Then extends readonly KvOperation<V>[] = readonly []>(
    txn: { readonly if?: undefined; readonly then: Then },
    options?: ApplyOptions,
  ): Promise<Extract<KvTxnResult<V, Then>, { ok: true }>>;
  txn<
    const Then extends readonly KvOperation<V>[] = readonly [],
    const Else extends readonly KvOperation<V>[] = readonly [],
  >(txn: KvTxn<V, Then, Else>, options?: ApplyOptions): Promise<KvTxnResult<V, Then, Else>>;
  async txn(given: object, options?: ApplyOptions): Promise<unknown> {
    const txn: KvTxn<V> = given;
    const { value, index } = await applyOnce<TxnOutcome>(this.#node, txnToWire(txn), options);
    return { ok: value.ok, results: resultsFromWire(value.results, value.ok ? txn.then : txn.else), index };
  }

  /** One page of the keys with a prefix, or in a range. */
  async range(range: Omit<KvRange, 'type'> = {}, options?: KvReadOptions): Promise<KvPage<V>> {
    return pageFromWire(
      (await query<KvPage<V>>(this.#node, { ...at(options), ...range, type: 'range' }, options)).value,
    );
  }

  /** Counts the keys with a prefix, or in a range. */
  async count(keys: string | KvKeys = '', options?: KvReadOptions): Promise<number> {
    const range = typeof keys === 'object' && keys !== null ? keys : { prefix: keys };
    return (await query<number>(this.#node, { ...at(options), ...range, type: 'count' }, options)).value;
  }

  /** Iterates over all entries with a prefix. Without a `revision`, different pages may see different states. */
  async *scan(range: Omit<KvRange, 'type'> = {}, options?: KvReadOptions): AsyncGenerator<KvEntry<V>, void> {
    for (let after: string | null | undefined = range.after; after !== null; ) {
      const page: KvPage<V> = await this.range(after === undefined ? range : { ...range, after }, options);
      yield* page.entries;
      after = page.next;
    }
  }

  /** The current revision: read several things at it, and watch from the next. */
  async revision(options?: ReadOptions): Promise<number> {
    return (await query(this.#node, { type: 'count' }, options)).index;
  }

  /**
   * Yields the changes of a key or prefix in order, without gaps or repeats. Throws `RAFT_COMPACTED` if the history no longer has
   * the next one, and the reason of `signal` when that aborts.
   */
  watch(options: KvWatchOptions): AsyncGenerator<KvEvent<V>, void> {
    return watchEvents(this.#node, options);
  }

  /** Like `watch`, in batches that never split a transaction. Resume with `from: batch.index + 1`. */
  watchBatches(options: KvWatchOptions): AsyncGenerator<WatchBatch<KvEvent<V>>, void> {
    return watchBatches(this.#node, options);
  }

  /** Creates a lease that ends `ttlMs` after its last keep-alive. */
  grant(options: KvGrantOptions & { readonly renew: true }): Promise<KvRenewedLease>;
  grant(options: KvGrantOptions): Promise<KvLease>;
  async grant(options: KvGrantOptions): Promise<KvLease> {
    const ttlMs = options?.ttlMs;
    const sentAt = this.clock.now();
    const { id } = (await applyOnce<{ readonly id: string }>(this.#node, { type: 'grant', ttlMs }, options)).value;
    const revoke = async (call?: ApplyOptions): Promise<void> => {
      await this.revoke(id, call);
    };
    const keepAlive = (call?: ApplyOptions): Promise<void> => this.keepAlive(id, call);
    const lease: KvLease = { id, ttlMs, keepAlive, revoke, [Symbol.asyncDispose]: () => revoke() };
    if (options.renew !== true) return lease;
    // After a slow grant, as during an election, little of the time could be trusted.
    const now = this.clock.now();
    if (now - sentAt < ttlMs / 2) return renewed(lease, sentAt, this.clock);
    await keepAlive(options.signal && { signal: options.signal });
    return renewed(lease, now, this.clock);
  }

  /** Restarts a lease's time, ahead of commands that wait. Throws `RAFT_LEASE_EXPIRED` if it has ended. */
  async keepAlive(lease: string, options?: ApplyOptions): Promise<void> {
    const command = { type: 'keepAlive', lease } as const;
    const { value } = await applyOnce<{ readonly ok: boolean }>(this.#node, command, { urgent: true, ...options });
    if (!value.ok) throw leaseExpired(lease);
  }

  /** Ends a lease and deletes its keys. `existed` is false if it had ended already. */
  async revoke(
    lease: string,
    options?: ApplyOptions,
  ): Promise<{ readonly existed: boolean; readonly deleted: number }> {
    const command = { type: 'revoke', lease } as const;
    const { existed, deleted } = (await applyOnce<{ existed: boolean; deleted: number }>(this.#node, command, options))
      .value;
    return { existed, deleted };
  }

  /** How long a lease has left; null if it has ended. It is a command, because the cluster's time is only known at an entry of the log. */
  async timeToLive(lease: string, options?: ApplyOptions): Promise<KvLeaseStatus | null> {
    return (await this.txn({ then: [{ type: 'timeToLive', lease }] }, options)).results[0];
  }

  /** Iterates over all leases, those of keys with a `ttlMs` included. */
  async *leases(options?: ReadOptions): AsyncGenerator<Omit<KvLeaseStatus, 'remainingMs'>, void> {
    for (let after = ''; ; ) {
      const { value: page } = await query<Omit<KvLeaseStatus, 'remainingMs'>[]>(
        this.#node,
        { type: 'leases', after },
        options,
      );
      if (page.length === 0) return;
      yield* page;
      after = page.at(-1)!.id;
    }
  }

  /** How far back the history reaches on the node that answers, and its limits. */
  async history(options?: ReadOptions): Promise<KvHistory> {
    return (await query<KvHistory>(this.#node, { type: 'history' }, options)).value;
  }

  /** Changes the limits of the history on all members. */
  async limitHistory(
    limits: Partial<Pick<KvHistory, 'maxChanges' | 'maxBytes'>>,
    options?: ApplyOptions,
  ): Promise<void> {
    await applyOnce(this.#node, { ...limits, type: 'limitHistory' }, options);
  }

  /** The size of the map, and its limits. */
  async usage(options?: ReadOptions): Promise<KvUsage> {
    return (await query<KvUsage>(this.#node, { type: 'usage' }, options)).value;
  }

  /** Sets limits for the whole cluster. They take precedence over the members' own settings; null returns one to its default. */
  async setLimits(limits: KvLimitChanges, options?: ApplyOptions): Promise<void> {
    await applyOnce(this.#node, { ...limits, type: 'limit' }, options);
  }

  /** Forgets the history before `revision`. The limits do that automatically. */
  async compact(revision: number, options?: ApplyOptions): Promise<void> {
    await applyOnce(this.#node, { type: 'compact', revision }, options);
  }

  async #change(command: KvCommand, options: ApplyOptions | undefined): Promise<KvWritten<V>> {
    try {
      return written<V>(await this.#node.apply(checked(command), inOrder(this.#node, options)));
    } catch (error) {
      throw typedError(error);
    }
  }

  /** A write that the commands of application version 1 cannot express. */
  async #changeIf(
    key: string,
    condition: KvCondition<V> | undefined,
    step: Extract<KvOperation<V>, { type: 'set' | 'delete' }>,
    options: ApplyOptions | undefined,
  ): Promise<KvWritten<V>> {
    const guard = condition === undefined ? {} : { if: [condition], else: [{ type: 'get', key }] as const };
    const { ok, results, index } = await this.txn({ ...guard, then: [step] }, options);
    if (!ok) return { ok, current: results[0], index };
    return { ok, version: step.type === 'set' ? index : 0, existed: results[0].existed, index };
  }
}

function isPlain(value: unknown, options: KvExpiry | undefined): boolean {
  return options?.lease === undefined && options?.ttlMs === undefined && !isUint8Array(value);
}

function expectsBytes(expect: KvExpectation<unknown>): boolean {
  return isUint8Array((expect as { readonly value?: unknown } | null)?.value);
}

function expiryOf({ lease, ttlMs }: KvExpiry = {}): KvExpiry {
  return { ...(lease !== undefined && { lease }), ...(ttlMs !== undefined && { ttlMs }) };
}

function at(options: KvReadOptions | undefined): { readonly revision: number } | undefined {
  return options?.revision === undefined ? undefined : { revision: options.revision };
}

/** `V` is asserted by the caller and not checked. */
function written<V>({ value, index }: ApplyResult<KvResult>): KvWritten<V> {
  const result = value as KvResult<V>;
  if (result.ok) return { ok: true, version: result.version, existed: result.existed, index };
  return { ok: false, current: fromWire(result.current), index };
}

/** A command without an expectation cannot fail it. */
function done<V>(result: KvWritten<V>): KvDone {
  if (result.ok) return result;
  throw RaftError.internal('an unconditional set reported a failed condition');
}
