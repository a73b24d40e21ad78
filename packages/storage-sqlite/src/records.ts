import type { BatchOp, RangeOptions } from '@raft/core';
import type { BatchSize, KeyRange, MaybePromise, StoredRecord, StoreErrors } from '@raft/core/storage';
import { chainResult } from '@raft/core/storage';
import { applyBatch, applyMerge } from './batch.js';
import { ChangeBuffer } from './change-buffer.js';
import { isIntact, pack, unpack } from './packed-batch.js';
import { bufferedBatches, get, getRange } from './reads.js';
import { type Statements, sql } from './statements.js';

/**
 * Maximum bytes of keys and values in a buffered batch. For larger batches, the saved pages do not pay for writing
 * twice.
 */
const maxBatchBytes = 1024;

/** Bounds the memory of the buffer, and how long its merge holds up a write. */
const maxBufferedRecords = 512;

const isSet = (op: BatchOp): op is Extract<BatchOp, { type: 'set' }> => op.type === 'set';

/**
 * The records of a store. SQLite writes whole pages, and a single log entry in `kv` changes three: its own, an index
 * page, and that of the log-end record. So a small batch of `set` steps is appended to `change_buffer` as one row, on
 * one page. Any other batch, or one that does not fit, merges the buffer into `kv` within its transaction.
 */
export class Records {
  readonly #statements: Statements;
  readonly #buffer = new ChangeBuffer();

  constructor(statements: Statements) {
    this.#statements = statements;
  }

  /** Loads the buffer left by a crash. */
  async recover(errors: StoreErrors): Promise<void> {
    for (const packed of await bufferedBatches(this.#statements)) {
      // Skipping the batch would bring back older values of its keys.
      if (!isIntact(packed)) throw errors.corrupt('a batch in the change buffer is corrupt');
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

  /** Commits the steps, all or none. Returns whether they were appended to the buffer, which always changes a page. */
  write(ops: readonly BatchOp[], { steps, bytes }: BatchSize): MaybePromise<boolean> {
    const fits = steps > 0 && bytes <= maxBatchBytes && this.#buffer.size + steps <= maxBufferedRecords;
    if (fits && ops.every(isSet)) {
      const packed = pack(ops, bytes);
      return chainResult(this.#statements.run(sql.buffer, [packed]), () => {
        this.#buffer.add(packed, steps);
        return true;
      });
    }
    return chainResult(
      this.#buffer.size === 0 ? applyBatch(this.#statements, ops) : this.#mergeBefore(ops),
      () => false,
    );
  }

  /** Leaves every record in `kv`. */
  merge(): MaybePromise<void> {
    if (this.#buffer.size > 0) return this.#mergeBefore([]);
  }

  #mergeBefore(ops: readonly BatchOp[]): MaybePromise<void> {
    return chainResult(applyMerge(this.#statements, [...this.#buffer.toOps(), ...ops]), () => this.#buffer.clear());
  }
}
