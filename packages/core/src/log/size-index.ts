interface Mark {
  readonly lastIndex: number;
  /** Bytes of all entries up to this position in the log, counted since the `SizeIndex` was created. */
  readonly total: number;
  /** The number of blocks up to this position in the log, counted since the `SizeIndex` was created. */
  readonly blocks: number;
}

/**
 * The minimum number of log bytes between two stored running totals (marks). It sets the precision of the size
 * estimates.
 */
const markBytes = 64 * 1024;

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
      this.marks.push({ lastIndex, total: this.total, blocks: this.totalBlocks });
    }
  }

  /**
   * Removes the entries from `index` on. `bytes` is their size as far as the caller knows it, which is too low if some
   * have left the log cache.
   */
  truncateFrom(index: number, bytes: number): void {
    let most = this.total - bytes;
    while (this.marks.length > 0 && this.marks.at(-1)!.lastIndex >= index)
      most = Math.min(most, this.marks.pop()!.total);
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
