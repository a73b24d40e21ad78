import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyRange } from '@raft/core/storage';
import { allKeys, findDeleted, firstSlice, isEmpty, joinRanges } from './deleted-ranges.js';
import type { Tables } from './tables.js';

const mebibyte = 1024 * 1024;
/** A compaction cannot be interrupted, so this bounds how long `close` waits. */
const sliceBytes = 256 * mebibyte;
const retryMs = 5_000;
const turnPollMs = 20;

/** Stores take turns, because a compaction occupies one of the four threads of Node's pool, which writes need too. */
let isAnyCompacting = false;

/**
 * Frees the space of deleted ranges in the background. LevelDB does not: the keys of a log only rise, so it moves old
 * tables down without merging them, and the deletions never reach them.
 *
 * A sweep changes no record, so it is harmless if a range has been written again.
 */
export class Sweeper {
  readonly #tables: Tables;
  readonly #writeBufferBytes: number;
  readonly #onError: (error: unknown) => void;
  /** A sweep starts when the deleted ranges take this much. Each also rewrites a few write buffers of live data. */
  readonly #dueBytes: number;
  /** A range with less than this is not worth a compaction. */
  readonly #minBytes: number;
  /** The ranges that were deleted since the last check. */
  readonly #recent: KeyRange[] = [];
  /** The ranges that wait for a sweep; `undefined` until those of earlier runs are found. */
  #waiting: KeyRange[] | undefined;
  #running: Promise<void> | undefined;
  #retry: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(tables: Tables, writeBufferBytes: number, onError: (error: unknown) => void) {
    this.#tables = tables;
    this.#writeBufferBytes = writeBufferBytes;
    this.#onError = onError;
    this.#dueBytes = Math.min(4 * writeBufferBytes, 64 * mebibyte);
    this.#minBytes = this.#dueBytes / 64;
    this.#wake();
  }

  /** Call once the deletion of these ranges has been written. */
  deleted(ranges: readonly KeyRange[]): void {
    // The keys are copied, because the caller may reuse its arrays.
    for (const { start, end } of ranges) this.#recent.push({ start: Buffer.from(start), end: Buffer.from(end) });
    this.#wake();
  }

  /** Resolves when no sweep is under way. */
  async idle(): Promise<void> {
    await this.#running;
  }

  /** Waits for the current slice, and leaves the rest to the next run. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
    clearTimeout(this.#retry);
  }

  #wake(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    do {
      clearTimeout(this.#retry);
      await this.#sweepIfDue(this.#recent.splice(0)).catch(this.#onError);
    } while (this.#recent.length > 0 && !this.#isStopped);
    this.#running = undefined;
  }

  async #sweepIfDue(recent: readonly KeyRange[]): Promise<void> {
    const tables = this.#tables;
    this.#waiting ??= await findDeleted(tables, this.#dueBytes / 4);
    const deleted = [...this.#waiting, ...recent].filter((range) => !isEmpty(range));
    const ranges = await joinRanges(tables, deleted, this.#minBytes);
    this.#waiting = ranges;
    const sizes = await Promise.all(ranges.map((range) => tables.bytesIn(range)));
    const deletedBytes = sizes.reduce((sum, size) => sum + size, 0);
    if (deletedBytes < this.#minBytes) return;
    const freeBytes = await tables.freeBytes();
    // A small disk cannot wait for the usual amount.
    if (deletedBytes < Math.min(this.#dueBytes, freeBytes / 8)) return;
    if (!(await this.#hasRoom(freeBytes, ranges, deletedBytes))) {
      this.#retry = setTimeout(() => this.#wake(), retryMs).unref();
      return;
    }
    for (const range of ranges.filter((_, at) => sizes[at]! >= this.#minBytes)) await this.#sweep(range);
    this.#waiting = ranges.filter((_, at) => sizes[at]! < this.#minBytes);
  }

  /**
   * LevelDB fails all writes once a compaction has run out of space. A compaction writes the buffer, and then copies
   * what is live in the four tables of level 0 and in those that they overlap.
   */
  async #hasRoom(freeBytes: number, ranges: readonly KeyRange[], deletedBytes: number): Promise<boolean> {
    const tables = this.#tables;
    const spareBytes = freeBytes - this.#writeBufferBytes;
    if (spareBytes >= 4 * this.#writeBufferBytes + 24 * mebibyte) return true;
    let liveBytes = (await tables.bytesIn(allKeys)) - deletedBytes;
    for (const range of ranges) {
      if (liveBytes > spareBytes) break;
      const writtenAgain = await tables.firstKeyIn(range);
      if (writtenAgain !== undefined) liveBytes += await tables.bytesIn({ start: writtenAgain, end: range.end });
    }
    return liveBytes <= spareBytes;
  }

  async #sweep(range: KeyRange): Promise<void> {
    let rest = range;
    while (!isEmpty(rest) && !this.#isStopped) {
      const slice = await firstSlice(this.#tables, rest, sliceBytes);
      await this.#compact(slice);
      // A compaction misses the tables that LevelDB has meanwhile moved to a deeper level.
      if ((await this.#tables.bytesIn(slice)) >= this.#minBytes) await this.#compact(slice);
      rest = { start: slice.end, end: range.end };
    }
  }

  async #compact(slice: KeyRange): Promise<void> {
    while (isAnyCompacting && !this.#isStopped) await sleep(turnPollMs);
    if (this.#isStopped) return;
    isAnyCompacting = true;
    try {
      await this.#tables.compact(slice);
    } finally {
      isAnyCompacting = false;
    }
  }
}
