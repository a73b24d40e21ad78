import type { DiskOp } from './image.js';
import {
  type BlockRecord,
  blockOf,
  chunksOf,
  type HardStateRecord,
  hardStateOf,
  positionOf,
  type SnapshotRecord,
  snapshotOf,
} from './records.js';

const logPrefix = 'l';
const none: HardStateRecord = { term: 0, vote: null };

/** Observes a batch's effects on the log. */
export interface LogWatcher {
  /** Entries that were in the log are no longer; those up to `keptTo` are covered by a snapshot. */
  removed(index: number, term: number): void;
  /** `previousTerm` is that of the entry before; undefined where that entry was lost. */
  appended(block: BlockRecord, previousTerm: number | undefined): void;
  gap(message: string): void;
  /** The log still has entries that do not follow from those written before them. */
  leftover(message: string): void;
  snapshot(record: SnapshotRecord): void;
  /** The bytes of the latest snapshot are removed. */
  snapshotLost(index: number): void;
}

/** The term, vote and log that a disk's records encode, updated with every batch. */
export class LogImage {
  hardState = none;
  /** The position before the first entry. */
  start = { index: 0, term: 0 };
  snapshot: SnapshotRecord | null = null;
  /** The snapshot has lost a record, and no other has replaced it. */
  hasLostSnapshot = false;
  /** The key prefix of the snapshot's chunks. */
  private chunks = '';
  private blocks: BlockRecord[] = [];
  /** The term of each entry, by its index. No array, because the indexes jump after a restore. */
  private readonly terms = new Map<number, number>();

  copy(): LogImage {
    const image = new LogImage();
    image.hardState = this.hardState;
    image.start = this.start;
    image.snapshot = this.snapshot;
    image.hasLostSnapshot = this.hasLostSnapshot;
    image.chunks = this.chunks;
    image.blocks = [...this.blocks];
    for (const [index, term] of this.terms) image.terms.set(index, term);
    return image;
  }

  get lastIndex(): number {
    return Math.max(this.blocks.at(-1)?.last ?? 0, this.start.index, this.snapshot?.index ?? 0);
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex) ?? 0;
  }

  /** The term at `index`, also at the start and where the snapshot ends; undefined where the log has nothing. */
  termAt(index: number): number | undefined {
    const { start, snapshot, terms } = this;
    if (index > start.index && terms.get(index)) return terms.get(index);
    if (index === snapshot?.index) return snapshot.term;
    return index === start.index ? start.term : undefined;
  }

  /** The snapshot covers every entry up to this index. */
  get covered(): number {
    return Math.max(this.start.index, this.snapshot?.index ?? 0);
  }

  /** Whether the entry is here, or within a snapshot. */
  holds(index: number, term: number): boolean {
    return this.termAt(index) === term || (index < this.covered && !this.terms.get(index));
  }

  /** Marks a record, and its content, as corrupt or missing. */
  lose(key: string): void {
    if (key[0] === logPrefix) this.removeBlocks(indexOf(key), indexOf(key) + 1, []);
    if (key !== 's' && !key.startsWith(this.chunks)) return;
    this.hasLostSnapshot ||= this.snapshot !== null;
    this.snapshot = null;
  }

  /** Takes one whole batch. */
  apply(ops: readonly DiskOp[], watcher: LogWatcher | null): void {
    const removed: BlockRecord[] = [];
    for (const op of ops) this.applyOp(op, removed, watcher);
    if (watcher === null) return;
    for (const block of removed) this.reportRemoved(block, watcher);
    for (const op of ops) {
      if (op.type === 'set' && op.key[0] === logPrefix) this.checkNext(blockOf(op.value), watcher);
      if (op.type === 'deleteRange' && op.start[0] === 'd') this.checkSnapshot(op.start, op.end, watcher);
    }
  }

  private applyOp(op: DiskOp, removed: BlockRecord[], watcher: LogWatcher | null): void {
    if (op.type === 'deleteRange') {
      if (op.start.startsWith(logPrefix)) this.removeBlocks(indexOf(op.start), indexOf(op.end), removed);
      return;
    }
    if (op.type === 'delete') {
      if (op.key === 'b') this.start = { index: 0, term: 0 };
      if (op.key === 's') {
        this.snapshot = null;
        this.hasLostSnapshot = false;
      }
      return;
    }
    switch (op.key[0]) {
      case logPrefix:
        this.put(blockOf(op.value), removed, watcher);
        return;
      case 'h':
        this.hardState = hardStateOf(op.value);
        return;
      case 'b':
        this.start = positionOf(op.value);
        return;
      case 's':
        this.snapshot = snapshotOf(op.value);
        this.hasLostSnapshot = false;
        this.chunks = chunksOf(op.value);
        watcher?.snapshot(this.snapshot);
        return;
    }
  }

  private put(block: BlockRecord, removed: BlockRecord[], watcher: LogWatcher | null): void {
    const { blocks, terms } = this;
    let at = blocks.findLastIndex(({ first }) => first <= block.first) + 1;
    const same = blocks[at - 1];
    if (same?.first === block.first) {
      // A block that was cut by a truncation.
      blocks.splice(--at, 1);
      removed.push(same);
      for (let index = same.first; index <= same.last; index++) terms.delete(index);
    }
    if (at === blocks.length) this.checkFollows(block, watcher);
    watcher?.appended(block, this.termAt(block.first - 1));
    // A repair rewrites a corrupt block in the middle of the log.
    blocks.splice(at, 0, block);
    for (let index = block.first; index <= block.last; index++) terms.set(index, block.term);
  }

  private checkFollows(block: BlockRecord, watcher: LogWatcher | null): void {
    const { blocks } = this;
    const end = blocks.at(-1)?.last ?? this.start.index;
    // What a snapshot covers may have been lost.
    const follows = block.first === end + 1 || block.first === Math.max(end, this.snapshot?.index ?? 0) + 1;
    if (follows || (blocks.length === 0 && block.first <= end + 1)) return;
    watcher?.gap(`entries ${block.first} to ${block.last} were written to a log that ends at ${end}`);
  }

  private checkSnapshot(start: string, end: string, watcher: LogWatcher): void {
    const { snapshot, chunks } = this;
    if (snapshot === null || end <= chunks + '\0'.repeat(8) || start >= chunks + '\xff'.repeat(8)) return;
    watcher.snapshotLost(snapshot.index);
  }

  private checkNext(block: BlockRecord, watcher: LogWatcher): void {
    const { blocks } = this;
    const next = blocks[blocks.lastIndexOf(block) + 1];
    if (next === undefined || next === blocks[0] || (next.first > block.last && next.term >= block.term)) return;
    const what = `entries ${next.first} to ${next.last} of term ${next.term} are left`;
    watcher.leftover(`${what} behind entries ${block.first} to ${block.last} of term ${block.term}`);
  }

  private removeBlocks(from: number, to: number, removed: BlockRecord[]): void {
    const { blocks, terms } = this;
    if (blocks.length === 0) return;
    const kept: BlockRecord[] = [];
    for (const block of blocks) {
      if (block.first < from || block.first >= to) {
        kept.push(block);
        continue;
      }
      removed.push(block);
      for (let index = block.first; index <= block.last; index++) terms.delete(index);
    }
    this.blocks = kept;
  }

  private reportRemoved(block: BlockRecord, watcher: LogWatcher): void {
    for (let index = Math.max(block.first, this.start.index + 1); index <= block.last; index++) {
      if (this.terms.get(index) !== block.term) watcher.removed(index, block.term);
    }
  }
}

/** The index in the key of a block; Infinity for the end of all blocks. */
function indexOf(key: string): number {
  if (key.length < 9) return key === logPrefix ? 0 : Number.POSITIVE_INFINITY;
  let index = 0;
  for (let i = 1; i < 9; i++) index = index * 256 + key.charCodeAt(i);
  return index;
}
