interface Mark {
  readonly lastIndex: number;
  /** Bytes of all entries up to this position in the log, counted since the `SizeIndex` was created. */
  readonly total: number;
  /** The number of blocks up to this position in the log, counted since the `SizeIndex` was created. */
  readonly blocks: number;
  /** The position one block earlier. It separates a large block from the small ones before it. */
  readonly before: Boundary;
}

/** A position between two blocks. */
type Boundary = Omit<Mark, 'before'>;

/**
 * The minimum number of log bytes between two stored running totals (marks). It sets the precision of the size
 * estimates.
 */
const markBytes = 64 * 1024;

/** The blocks of one read are decoded without a pause, during which writes wait. */
const maxBlocksPerRead = 2_048;

/**
 * Estimates how many bytes of the log follow a given entry. It stores running totals (marks) at intervals, so a result
 * is exact at a mark, and at most 64 KiB too high between marks.
 */
export class SizeIndex {
  private marks: Mark[] = [];
  private origin = 0;
  private total = 0;
  private originBlocks = 0;
  private totalBlocks = 0;
  private lastIndex = 0;

  /** Bytes of the whole log. */
  get bytes(): number {
    return this.total - this.origin;
  }

  /** Blocks of the whole log. Those that were truncated may still be counted. */
  get blocks(): number {
    return this.totalBlocks - this.originBlocks;
  }

  append(lastIndex: number, bytes: number): void {
    this.total += bytes;
    this.totalBlocks++;
    if (this.total - (this.marks.at(-1)?.total ?? this.origin) >= markBytes) {
      const before = { lastIndex: this.lastIndex, total: this.total - bytes, blocks: this.totalBlocks - 1 };
      this.marks.push({ lastIndex, total: this.total, blocks: this.totalBlocks, before });
    }
    this.lastIndex = lastIndex;
  }

  /**
   * Removes the entries from `index` on. `bytes` is their size as far as the caller knows it, which is too low if some
   * have left the log cache.
   */
  truncateFrom(index: number, bytes: number): void {
    this.lastIndex = index - 1;
    let most = this.total - bytes;
    while (this.marks.length > 0 && this.marks.at(-1)!.lastIndex >= index) {
      most = Math.min(most, this.marks.pop()!.total);
    }
    this.total = Math.max(most, this.marks.at(-1)?.total ?? this.origin);
  }

  compactTo(index: number): void {
    const at = this.markAt(index);
    if (at < 0) return;
    this.origin = this.marks[at]!.total;
    this.originBlocks = this.marks[at]!.blocks;
    this.marks = this.marks.slice(at + 1);
  }

  clear(): void {
    this.marks = [];
    this.origin = 0;
    this.total = 0;
    this.originBlocks = 0;
    this.totalBlocks = 0;
    this.lastIndex = 0;
  }

  bytesAfter(index: number): number {
    const at = this.markAt(index);
    return this.total - (at < 0 ? this.origin : this.marks[at]!.total);
  }

  blocksAfter(index: number): number {
    const at = this.markAt(index);
    return this.totalBlocks - (at < 0 ? this.originBlocks : this.marks[at]!.blocks);
  }

  /** The smallest index after which there are at most `bytes`; 0 when the whole log is smaller. */
  indexWithin(bytes: number): number {
    if (this.bytes <= bytes) return 0;
    return this.marks.find((mark) => this.total - mark.total <= bytes)?.lastIndex ?? Number.MAX_SAFE_INTEGER;
  }

  /** The smallest known index up to which the log holds at least `bytes` from its beginning on; Infinity when it is smaller. */
  indexAfter(bytes: number): number {
    if (this.bytes < bytes) return Number.POSITIVE_INFINITY;
    return this.marks.find((mark) => mark.total - this.origin >= bytes)?.lastIndex ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Where to end a read that begins at entry `from`, so that it fetches only blocks that it can use. The range exceeds
   * `maxBytes` only if it is a single block, or has less than 64 KiB.
   */
  endOfRead(from: number, maxEntries: number, maxBytes: number): number {
    const at = this.markAt(from - 1);
    const lastWanted = from + maxEntries - 1;
    let start: Boundary = this.marks[at] ?? { lastIndex: 0, total: this.origin, blocks: this.originBlocks };
    let end: number | undefined;
    for (const boundary of this.boundariesAfter(at)) {
      const { lastIndex, total, blocks } = boundary;
      const fits = total - start.total <= maxBytes && blocks - start.blocks <= maxBlocksPerRead;
      if (lastIndex < from) start = boundary;
      else if (fits && lastIndex <= lastWanted) end = lastIndex;
      else return end ?? Math.min(lastIndex, lastWanted);
    }
    return end ?? from;
  }

  /** The known positions after the mark `at`, up to the end of the log. */
  private *boundariesAfter(at: number): Generator<Boundary> {
    for (let next = at + 1; next < this.marks.length; next++) {
      const mark = this.marks[next]!;
      yield mark.before;
      yield mark;
    }
    yield { lastIndex: this.lastIndex, total: this.total, blocks: this.totalBlocks };
  }

  /** The last mark at or before `index`; -1 for none. */
  private markAt(index: number): number {
    let low = -1;
    let high = this.marks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.marks[middle]!.lastIndex <= index) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
