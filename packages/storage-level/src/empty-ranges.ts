import type { BatchOp } from '@raft/core';
import type { KeyRange } from '@raft/core/storage';

/** Enough for the log and for snapshots, which are removed in steps at the same time. */
const maxRanges = 4;

/**
 * The latest ranges that were deleted and have stayed empty. The libraries keep deleted records until they compact, and an
 * iterator reads them all to skip them. Without this, each step of a log compaction would read all earlier steps again.
 */
export class EmptyRanges {
  #ranges: KeyRange[] = [];

  /** The part of `range` that may have records; `undefined` if none does. */
  narrow({ start, end }: KeyRange): KeyRange | undefined {
    const from = this.#ranges.find((empty) => contains(empty, start))?.end ?? start;
    return Buffer.compare(from, end) < 0 ? { start: from, end } : undefined;
  }

  /** Call with every batch that has been written. */
  wrote(ops: readonly BatchOp[]): void {
    for (const op of ops) {
      if (op.type === 'deleteRange') this.#add(op);
      else if (op.type === 'set' && this.#ranges.some((empty) => contains(empty, op.key))) {
        this.#ranges = this.#ranges.filter((empty) => !contains(empty, op.key));
      }
    }
  }

  /** Call after a write whose outcome is unknown. */
  forget(): void {
    this.#ranges = [];
  }

  #add({ start, end }: KeyRange): void {
    const others = this.#ranges.filter((empty) => Buffer.compare(empty.start, start) !== 0);
    // Copies, because the caller may reuse its arrays.
    this.#ranges = [{ start: Buffer.from(start), end: Buffer.from(end) }, ...others].slice(0, maxRanges);
  }
}

function contains({ start, end }: KeyRange, key: Uint8Array): boolean {
  return Buffer.compare(key, end) < 0 && Buffer.compare(start, key) <= 0;
}
