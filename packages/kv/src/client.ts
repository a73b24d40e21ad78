import { type ApplyOptions, type ApplyResult, RaftError, type RaftNode, type ReadOptions } from '@raft/core';
import { commandProblem } from './checks.js';
import type { JsonFields, JsonValue } from './json.js';
import type {
  KvAnswer,
  KvAnswerTo,
  KvCommand,
  KvEntry,
  KvExpectation,
  KvPage,
  KvQuery,
  KvRange,
  KvResult,
} from './types.js';

/** What the client needs of a `RaftNode` whose state machine is a `KvStateMachine`. */
export type KvNode = Pick<RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>, 'apply' | 'applyMany' | 'read'>;

/** The result of a write and its log index. Pass the index as `minIndex` to read the write on another node. */
export type KvWritten<V = JsonValue> = KvResult<V> & { readonly index: number };
/** The result of an unconditional write, which always succeeds. */
export type KvDone = Extract<KvWritten, { ok: true }>;

export interface KvDeleteOptions<V = JsonValue> extends ApplyOptions {
  /** Delete only if this condition holds. Default: delete unconditionally. */
  readonly expect?: KvExpectation<V>;
}

/**
 * A client for the cluster's key-value map, usable through any node. Throws the errors of `apply` and `read`. An
 * invalid command is rejected with `RAFT_INVALID_COMMAND` before it is proposed.
 *
 * `V` is the type of the values. It is not checked at run time.
 */
export class KvClient<V extends JsonValue | JsonFields<V> = JsonValue> {
  readonly #node: KvNode;

  constructor(node: KvNode) {
    this.#node = node;
  }

  /** Reads `key`; returns null if it is absent. Linearizable by default. */
  get(key: string, options?: ReadOptions): Promise<KvEntry<V> | null> {
    return this.#ask({ type: 'get', key }, options);
  }

  /** Sets a key unconditionally. */
  async set(key: string, value: V, options?: ApplyOptions): Promise<KvDone> {
    return done(await this.#change({ type: 'set', key, value }, options));
  }

  /**
   * Sets many keys in one write and returns one result each. Not atomic: other writes may interleave, and some may
   * fail.
   */
  async setMany(
    entries: readonly { readonly key: string; readonly value: V }[],
    options?: ApplyOptions,
  ): Promise<PromiseSettledResult<KvDone>[]> {
    const commands = entries.map(({ key, value }) => checked({ type: 'set', key, value }));
    const outcomes = await this.#node.applyMany(commands, options);
    return outcomes.map((outcome) =>
      outcome.status === 'rejected' ? outcome : { status: 'fulfilled', value: done(written(outcome.value)) },
    );
  }

  /** Compare-and-set. The expectation is `{ version }`, `{ value }`, or `{ version: 0 }` for an absent key. */
  cas(key: string, expect: KvExpectation<V>, value: V, options?: ApplyOptions): Promise<KvWritten<V>> {
    return this.#change({ type: 'cas', key, expect, value }, options);
  }

  /** Removes a key; `existed` tells whether it was there. */
  delete(key: string, { expect, ...options }: KvDeleteOptions<V> = {}): Promise<KvWritten<V>> {
    return this.#change(expect === undefined ? { type: 'delete', key } : { type: 'delete', key, expect }, options);
  }

  /** One page of the keys with a prefix. */
  range(range: Omit<KvRange, 'type'> = {}, options?: ReadOptions): Promise<KvPage<V>> {
    return this.#ask({ ...range, type: 'range' }, options);
  }

  /** Counts the keys with a prefix. */
  count(prefix = '', options?: ReadOptions): Promise<number> {
    return this.#ask({ type: 'count', prefix }, options);
  }

  /** Iterates over all entries with a prefix. Each page is consistent, but different pages may see different states. */
  async *scan(range: Omit<KvRange, 'type'> = {}, options?: ReadOptions): AsyncGenerator<KvEntry<V>, void> {
    for (let after: string | null | undefined = range.after; after !== null; ) {
      const page: KvPage<V> = await this.range(after === undefined ? range : { ...range, after }, options);
      yield* page.entries;
      after = page.next;
    }
  }

  async #change(command: KvCommand, options: ApplyOptions | undefined): Promise<KvWritten<V>> {
    return written<V>(await this.#node.apply(checked(command), options));
  }

  async #ask<Q extends KvQuery>(query: Q, options: ReadOptions | undefined): Promise<KvAnswerTo<Q, V>> {
    const { value } = await this.#node.read(query, options);
    // The node's types cannot express that the result type depends on the query type.
    return value as KvAnswerTo<Q, V>;
  }
}

/** `V` is asserted by the caller and not checked. */
function written<V>({ value, index }: ApplyResult<KvResult>): KvWritten<V> {
  return { ...(value as KvResult<V>), index };
}

/** A command without an expectation cannot fail it. */
function done(result: KvWritten): KvDone {
  if (result.ok) return result;
  throw RaftError.internal('an unconditional set reported a failed condition');
}

function checked(command: KvCommand): KvCommand {
  const problem = commandProblem(command);
  if (problem === undefined) return command;
  throw new RaftError('RAFT_INVALID_COMMAND', `the command was not proposed: ${problem}`);
}
