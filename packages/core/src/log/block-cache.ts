import type { EntryBlock } from '@raft/base';

/** Approximate memory overhead of a block: its objects, and the rest of the buffer that it arrived in. */
const blockOverheadBytes = 512;

/** Placeholder for an evicted block; never read. */
const gone = undefined as unknown as EntryBlock;

/** The latest blocks of the log, contiguous and up to its end. Older ones are read from disk. */
export class BlockCache {
  private blocks: EntryBlock[] = [];
  private head = 0;
  private bytesHeld = 0;

  /** Bytes of the blocks, without overhead. */
  get bytes(): number {
    return this.bytesHeld;
  }

  /** Memory used, including the overhead, which dominates for small blocks. */
  get heldBytes(): number {
    return this.bytesHeld + blockOverheadBytes * (this.blocks.length - this.head);
  }

  append(block: EntryBlock): void {
    this.blocks.push(block);
    this.bytesHeld += block.byteLength;
  }

  clear(): void {
    this.blocks = [];
    this.head = 0;
    this.bytesHeld = 0;
  }

  truncateFrom(index: number): void {
    while (this.blocks.length > this.head && this.blocks.at(-1)!.lastIndex >= index) {
      const block = this.blocks.pop()!;
      this.bytesHeld -= block.byteLength;
      if (block.firstIndex < index) this.append(block.slice(block.firstIndex, index - 1));
    }
  }

  /** Drops the oldest blocks while there are more than `maxBytes`, but none past `index`, and never the last one. */
  evict(maxBytes: number, index: number): void {
    while (this.heldBytes > maxBytes && this.head < this.blocks.length - 1) {
      const block = this.blocks[this.head]!;
      if (block.lastIndex > index) break;
      this.bytesHeld -= block.byteLength;
      // Release the block now: the array is trimmed only occasionally.
      this.blocks[this.head++] = gone;
    }
    if (this.head > 64 && this.head * 2 > this.blocks.length) {
      this.blocks = this.blocks.slice(this.head);
      this.head = 0;
    }
  }

  /** The block that holds `index`; undefined when it is not here. */
  holding(index: number): EntryBlock | undefined {
    const at = this.positionOf(index);
    return at === undefined ? undefined : this.blocks[at];
  }

  /** Blocks from `index` on within the limits, at least one entry; undefined when `index` is not held intact. */
  from(index: number, maxEntries: number, maxBytes: number): EntryBlock[] | undefined {
    const at = this.positionOf(index);
    if (at === undefined || !this.blocks[at]!.isIntact) return undefined;
    return takeBlocks(this.blocks, at, index, maxEntries, maxBytes);
  }

  private positionOf(index: number): number | undefined {
    const { blocks } = this;
    const newest = blocks.at(-1);
    if (newest === undefined || this.head === blocks.length || index > newest.lastIndex) return undefined;
    if (index >= newest.firstIndex) return blocks.length - 1;
    if (index < blocks[this.head]!.firstIndex) return undefined;
    // Every block has at least one entry, so the distance of `index` from the end bounds how far back to search.
    let low = Math.max(this.head, blocks.length - 1 - (newest.firstIndex - index));
    let high = blocks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (blocks[middle]!.firstIndex <= index) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** The entries from `index` on within the limits, and at least one. `blocks` are contiguous, and `blocks[at]` holds `index`. */
export function takeBlocks(
  blocks: readonly EntryBlock[],
  at: number,
  index: number,
  maxEntries: number,
  maxBytes: number,
): EntryBlock[] {
  const first = blocks[at]!.within(index, maxEntries, maxBytes);
  const result = [first];
  if (first.lastIndex < blocks[at]!.lastIndex) return result;
  let entries = first.count;
  let bytes = first.byteLength;
  for (let next = at + 1; next < blocks.length; next++) {
    const block = blocks[next]!;
    entries += block.count;
    bytes += block.byteLength;
    if (entries > maxEntries || bytes > maxBytes || !block.isIntact) break;
    result.push(block);
  }
  return result;
}
