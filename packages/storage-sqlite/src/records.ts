import type { BatchOp, RangeOptions } from '@raft/core';
import {
  type BatchSize,
  chainResult,
  type KeyRange,
  type MaybePromise,
  type StoredRecord,
  type StoreErrors,
} from '@raft/core/storage';
import { applyBatch, applyMerge } from './batch.js';
import { ChangeBuffer } from './change-buffer.js';
import { isIntact, pack, unpack } from './packed-batch.js';
import { bufferedBatches, get, getRange } from './reads.js';
import { type Statements, sql } from './statements.js';

/** Keys and values of a batch that is buffered. Larger ones share their page with too few others to pay for being written twice. */
const maxBatchBytes = 1024;

/** Bounds the memory of the buffer, and how long its merge holds up a write. */
const maxBufferedRecords = 512;

const isSet = (op: BatchOp): op is Extract<BatchOp, { type: 'set' }> => op.type === 'set';

/**
 * The records of a store. SQLite writes whole pages, and in `kv` a lone log entry changes three: its own, one of the index,
 * and that of the record that says where the log ends. So a small batch of `set` steps is appended as one row, on one page,
 * to `change_buffer`. Any other batch, and one for which there is no room, merges that into `kv` in its own transaction.
 */
export class Records {
  readonly #statements: Statements;
  readonly #buffer = new ChangeBuffer();

  constructor(statements: Statements) {
    this.#statements = statements;
  }

  /** Reads what a store that was not closed has left in the buffer. */
  async recover(errors: StoreErrors): Promise<void> {
    for (const packed of await bufferedBatches(this.#statements)) {
      // Without it, older values of its keys would be believed.
      if (!isIntact(packed)) throw errors.corrupt('a batch in the change buffer is damaged');
      this.#buffer.add(packed, unpack(packed).length);
    }
  }

  get(key: Uint8Array): MaybePromise<StoredRecord | undefined> {
    return this.#buffer.get(key) ?? get(this.#statements, key);
  }

  getRange(range: KeyRange, options: RangeOptions): MaybePromise<StoredRecord[]> {
    return chainResult(getRange(this.#statements, range, options), (older) =>
      this.#buffer.overlay(older, range, options),
    );
  }

  /** Commits the steps, all or none. */
  write(ops: readonly BatchOp[], { steps, bytes }: BatchSize): MaybePromise<void> {
    const fits = steps > 0 && bytes <= maxBatchBytes && this.#buffer.size + steps <= maxBufferedRecords;
    if (fits && ops.every(isSet)) {
      const packed = pack(ops, bytes);
      return chainResult(this.#statements.run(sql.buffer, [packed]), () => this.#buffer.add(packed, steps));
    }
    return this.#buffer.size === 0 ? applyBatch(this.#statements, ops) : this.#mergeBefore(ops);
  }

  /** Leaves every record in `kv`. */
  merge(): MaybePromise<void> {
    if (this.#buffer.size > 0) return this.#mergeBefore([]);
  }

  #mergeBefore(ops: readonly BatchOp[]): MaybePromise<void> {
    return chainResult(applyMerge(this.#statements, [...this.#buffer.toOps(), ...ops]), () => this.#buffer.clear());
  }
}
