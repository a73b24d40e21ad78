import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type AppliedEntry, CommandRejected, RaftError, type StateMachine } from '@raft/core';
import { commandProblem, queryProblem } from './checks.js';
import { Fingerprint } from './fingerprint.js';
import { type JsonValue, jsonEqual } from './json.js';
import { answer, entryOf } from './queries.js';
import { decodeSnapshot, type KvContent } from './snapshot/decode.js';
import { encodeSnapshot } from './snapshot/encode.js';
import type { KvRecord } from './snapshot/format.js';
import { Tree } from './tree/tree.js';
import type { KvAnswer, KvAnswerTo, KvCommand, KvExpectation, KvQuery, KvResult } from './types.js';

/** Number of 64 KiB blocks to hash before yielding to the event loop: about a millisecond. */
const blocksPerTurn = 8;

/** Flattens the common command shape `{ type, payload: { key, … } }` to `{ type, key, … }`. */
function withoutPayload(command: KvCommand & { readonly payload?: unknown }): KvCommand {
  const { type, payload } = command ?? {};
  return typeof payload === 'object' && payload !== null ? ({ ...payload, type } as KvCommand) : command;
}

/**
 * A replicated, ordered map from strings to JSON values. Every key has a version: the index of the command that last
 * wrote it.
 *
 * Values are stored as JSON text and parsed on every read, so callers never hold a reference into the state.
 */
export class KvStateMachine implements StateMachine<KvCommand, KvResult, KvQuery, KvAnswer> {
  #content: KvContent = { tree: new Tree<KvRecord>(), fingerprint: new Fingerprint() };

  /** The number of keys. */
  get size(): number {
    return this.#content.tree.size;
  }

  /** Throws `CommandRejected` for an invalid command. */
  apply({ index, command: given }: AppliedEntry<KvCommand>): KvResult {
    const command = withoutPayload(given);
    const problem = commandProblem(command);
    if (problem !== undefined) throw new CommandRejected(problem, { code: 'INVALID_COMMAND', problem });
    const { key } = command;
    const { tree, fingerprint } = this.#content;
    const record = tree.get(key);
    if (command.type !== 'set' && !holds(command.expect, record)) return { ok: false, current: entryOf(key, record) };
    if (record !== undefined) fingerprint.remove(key, record);
    if (command.type === 'delete') tree.delete(key);
    else {
      const written = { json: JSON.stringify(command.value), version: index };
      tree.set(key, written);
      fingerprint.add(key, written);
    }
    return { ok: true, version: command.type === 'delete' ? 0 : index, existed: record !== undefined };
  }

  /** Throws `RAFT_INVALID_COMMAND` for an invalid query. */
  query<Q extends KvQuery>(query: Q): KvAnswerTo<Q> {
    const problem = queryProblem(query);
    if (problem !== undefined) throw new RaftError('RAFT_INVALID_COMMAND', `the query is not valid: ${problem}`);
    // The signature of `answer` cannot express that the result type depends on the query type.
    return answer(this.#content.tree.peek(), query) as KvAnswerTo<Q>;
  }

  /** Deterministic: equal keys, values and versions give equal bytes, regardless of history. */
  snapshot(): AsyncIterable<Uint8Array> {
    return stream(encodeSnapshot(this.#content.tree.view()));
  }

  /**
   * Replaces the state atomically after the last byte is verified. Rejects a corrupt snapshot and keeps the old state.
   */
  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    this.#content = await decodeSnapshot(snapshot);
  }

  /** An incremental hash, updated by every write. Members compare it to detect divergence. */
  digest(): string {
    const { tree, fingerprint } = this.#content;
    return `${tree.size}/${fingerprint.value}`;
  }

  /**
   * The SHA-256 of a snapshot of the current state, in hexadecimal. Equal hashes mean equal states. The state is
   * captured at the call and hashed concurrently with later applies.
   */
  async stateHash(): Promise<string> {
    const blocks = encodeSnapshot(this.#content.tree.view());
    const hash = createHash('sha256');
    let count = 0;
    for (const block of blocks) {
      hash.update(block);
      count += 1;
      if (count % blocksPerTurn === 0) await nextTurn();
    }
    return hash.digest('hex');
  }
}

function holds(expect: KvExpectation | undefined, record: KvRecord | undefined): boolean {
  if (expect === undefined) return true;
  if ('version' in expect) return expect.version === (record?.version ?? 0);
  return record !== undefined && jsonEqual(JSON.parse(record.json) as JsonValue, expect.value);
}

async function* stream(blocks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* blocks;
}
