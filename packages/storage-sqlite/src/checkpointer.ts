import { statSync } from 'node:fs';
import type { BatchSize } from '@raft/core/storage';

/** Bytes that a batch rewrites in addition to its own: the last pages of the table and the index. */
const overheadPerBatch = 8192;

/** Steps between two checks of the log's real size. A check costs 2 % of a synced write. */
const stepsPerCheck = 128;

/** Returns 0 on an error: the preceding write has committed and must not fail for this. */
function sizeOf(file: string): number {
  try {
    return statSync(file).size;
  } catch {
    return 0;
  }
}

export interface CheckpointerOptions {
  /** The write-ahead log. */
  readonly file: string;
  /** A checkpoint is due when this many bytes of the log are in use. */
  readonly bound: number;
  /** Called to queue a checkpoint among the writes. The callee must call `started`. */
  readonly onDue: () => void;
}

/**
 * Schedules checkpoints of the write-ahead log. When enough was written, the checkpoint runs in a separate event-loop
 * iteration, after the triggering write has been acknowledged.
 */
export class Checkpointer {
  readonly #options: CheckpointerOptions;
  #estimate = 0;
  #stepsSinceCheck = 0;
  #scheduled: NodeJS.Immediate | undefined;
  #isStopped = false;

  constructor(options: CheckpointerOptions) {
    this.#options = options;
  }

  /** Whether the scheduled checkpoint is starved while the log grows. It must then run before the next write. */
  get isOverdue(): boolean {
    return this.#scheduled !== undefined && this.#estimate >= 2 * this.#options.bound;
  }

  /** A batch was committed. */
  wrote({ steps, bytes, hasRange }: BatchSize): void {
    this.#estimate += bytes + overheadPerBatch;
    // Only the file's size shows how many pages a range deletion wrote.
    this.#stepsSinceCheck += hasRange ? stepsPerCheck : steps;
    if (this.#scheduled === undefined && !this.#isStopped && this.#isDue()) {
      this.#scheduled = setImmediate(this.#options.onDue);
    }
  }

  /** A checkpoint has been queued. Resets the estimate. */
  started(): void {
    clearImmediate(this.#scheduled);
    this.#scheduled = undefined;
    this.#estimate = 0;
  }

  /** Stops scheduling checkpoints. */
  stop(): void {
    this.#isStopped = true;
    clearImmediate(this.#scheduled);
    this.#scheduled = undefined;
  }

  #isDue(): boolean {
    if (this.#estimate >= this.#options.bound) return true;
    if (this.#stepsSinceCheck < stepsPerCheck) return false;
    this.#stepsSinceCheck = 0;
    // The file is truncated to twice the bound when the log restarts. A larger file means that the estimate was too
    // low, as happens with unordered keys or a deleted range.
    return sizeOf(this.#options.file) > 2 * this.#options.bound;
  }
}
