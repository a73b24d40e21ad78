import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  type AppliedEntry,
  type EntryContext,
  RaftError,
  type SnapshotContext,
  type StateMachine,
  type WatchContext,
  type Watcher,
} from '@raft/core';
import { commandProblem } from './checks/commands.js';
import { isObject, type Problem } from './checks/fields.js';
import { queryProblem, watchProblem } from './checks/queries.js';
import { expireLeases } from './commands/leases.js';
import { invalid } from './commands/rejections.js';
import { applySingleKey } from './commands/single-key.js';
import { applyVersion2 } from './commands/version-2.js';
import { watchEtcd } from './etcd/queries.js';
import { isVersion2 } from './protocol.js';
import { answer } from './queries.js';
import { decodeSnapshot } from './snapshot/decode.js';
import { encodeVersion1 } from './snapshot/version-1.js';
import { encodeVersion2 } from './snapshot/version-2.js';
import type { KeySelector } from './store/key-range.js';
import { Store } from './store/store.js';
import type { KvAnswer, KvAnswerTo, KvCommand, KvQuery, KvResult } from './types.js';
import { watchKeys } from './watch/open.js';
import { Watches } from './watch/watches.js';

/** Number of 64 KiB blocks to hash before yielding to the event loop: about a millisecond. */
const blocksPerTurn = 8;

const notUpgraded =
  'transactions, leases and bytes need application version 2: a state machine that wraps KvStateMachine must pass on its version, versionOf, onVersionChange, nextWakeTime and onWake';

/** Flattens the common command shape `{ type, payload: { key, … } }` to `{ type, key, … }`. */
function withoutPayload(command: KvCommand & { readonly payload?: unknown }): unknown {
  const { type, payload } = command ?? {};
  return typeof payload === 'object' && payload !== null ? { ...payload, type } : command;
}

/**
 * A replicated, ordered map from strings to JSON values or bytes, with transactions, leases and watches. Every key has a
 * version: the index of the command that last wrote it.
 *
 * Values are stored as text and parsed on every read, so callers never hold a reference into the state.
 */
export class KvStateMachine implements StateMachine<KvCommand, KvResult, KvQuery, KvAnswer> {
  /** Version 2 adds transactions, leases, byte values, and history in snapshots. */
  readonly version: number = 2;
  readonly #watches = new Watches(() => this.#store.history);
  #store = this.#watched(new Store());
  /** The last entry that this state is known to include; undefined after a restore that did not say. */
  #index: number | undefined = 0;

  /** The number of keys. */
  get size(): number {
    return this.#store.tree.size;
  }

  /** Throws `CommandRejected` for an invalid command. */
  apply(entry: AppliedEntry<KvCommand>): KvResult {
    this.#advance(entry.index);
    const command = withoutPayload(entry.command);
    const problem = commandProblem(command);
    if (problem !== undefined) throw invalid(problem);
    if (!isVersion2(command)) return applySingleKey(this.#store, command as KvCommand, entry.index);
    if (!this.#store.isUpgraded) throw invalid(notUpgraded);
    // Only `KvClient` sends these commands, and it knows their results.
    return applyVersion2(this.#store, command, entry) as KvResult;
  }

  /** Throws `RAFT_INVALID_COMMAND` for an invalid query, and `RAFT_COMPACTED` for a revision that is too old. */
  query<Q extends KvQuery>(query: Q): KvAnswerTo<Q> {
    check('query', queryProblem(query));
    return answer(this.#store, query) as KvAnswerTo<Q>;
  }

  openWatch(query: unknown, context: WatchContext): Watcher {
    if (isObject(query) && query.type === 'etcd') return watchEtcd(this.#watches, context);
    check('watch', watchProblem(query));
    return watchKeys(this.#watches, query as KeySelector, context);
  }

  versionOf(command: KvCommand): number {
    return isVersion2(command) ? 2 : 1;
  }

  onVersionChange({ index }: EntryContext): void {
    this.#advance(index);
    this.#store.upgrade(index);
  }

  nextWakeTime(): number | undefined {
    return this.#store.leases.earliest?.deadline;
  }

  onWake(entry: EntryContext): void {
    this.#advance(entry.index);
    expireLeases(this.#store, entry);
  }

  /** In format 1 until the cluster has application version 2, so that older members can read it. */
  snapshot(): AsyncIterable<Uint8Array> {
    const store = this.#store;
    return stream(store.isUpgraded ? encodeVersion2(store) : encodeVersion1(store.tree.view()));
  }

  /**
   * Replaces the state atomically after the last byte is verified. Rejects a corrupt snapshot and keeps the old state.
   */
  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    const store = await decodeSnapshot(snapshot);
    if (context?.restoredIndex !== undefined) store.restoredAt(context.restoredIndex);
    const previousIndex = this.#index ?? 0;
    this.#store = this.#watched(store);
    this.#index = context?.index;
    if (!store.isUpgraded && this.#index !== undefined) store.history.raiseStart(this.#index, this.#index + 1, 0);
    this.#watches.restored(previousIndex);
  }

  /** An incremental hash, updated by every write. Members compare it to detect divergence. */
  digest(): string {
    const { tree, fingerprint, leases, changeNumber, isUpgraded } = this.#store;
    const keys = `${tree.size}/${fingerprint >>> 0}`;
    return isUpgraded ? `${keys}/${leases.size}/${changeNumber}` : keys;
  }

  /**
   * The SHA-256 of the keys, values and versions, in hexadecimal. The state is captured at the call and hashed concurrently with
   * later applies.
   */
  async stateHash(): Promise<string> {
    const blocks = encodeVersion1(this.#store.tree.view());
    const hash = createHash('sha256');
    let count = 0;
    for (const block of blocks) {
      hash.update(block);
      count += 1;
      if (count % blocksPerTurn === 0) await nextTurn();
    }
    return hash.digest('hex');
  }

  #advance(index: number): void {
    // A snapshot of format 1 has no history, and only this entry shows where it ended.
    if (this.#index === undefined && !this.#store.isUpgraded) this.#store.history.raiseStart(index - 1, index, 0);
    this.#index = index;
  }

  #watched(store: Store): Store {
    store.onChange = (change) => this.#watches.changed(change);
    return store;
  }
}

function check(what: string, problem: Problem): void {
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_COMMAND', `the ${what} is not valid: ${problem}`);
}

async function* stream(blocks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* blocks;
}
