import type { Change, Scale } from './change.js';
import { ChangeList } from './change-list.js';
import { OldValues } from './old-values.js';
import { PagedReads } from './paged-reads.js';
import { droppedRecord, recordOverheadBytes } from './record.js';
import { portableLength } from './value.js';

export interface HistoryLimits {
  readonly maxChanges: number;
  readonly maxBytes: number;
}

/** The limits on this member's whole history. Only its *older* changes are dropped to meet them: see `History`. */
export interface OlderLimits extends HistoryLimits {
  readonly maxAgeMs: number;
  /** The heap limit for changes and their values together. */
  readonly maxHeapBytes: number;
}

/** How far back a part of the history goes. */
export interface HistoryStart {
  /** The lowest revision whose state can be read. */
  read: number;
  /** The lowest revision from which a watch can start. */
  watch: number;
  /** The lowest change number that can be read or watched. */
  number: number;
}

export type ReadableHistory = Pick<
  History,
  | 'first'
  | 'end'
  | 'length'
  | 'at'
  | 'find'
  | 'reach'
  | 'complete'
  | 'pagedReads'
  | 'bytes'
  | 'heapBytes'
  | 'agingNumber'
>;

/**
 * The default limits on the recent changes that every member keeps. They are low, because these changes are in every
 * snapshot, and together with the log take about four times their size on disk.
 */
export const defaultSharedLimits: HistoryLimits = { maxChanges: 20_000, maxBytes: 4 * 1024 * 1024 };

/** The heap overhead of a change, excluding its key and values. */
const changeOverheadBytes = 110;
const timeStepMs = 1_000;

/**
 * The size of a change's key and previous value. Its new value is in the tree, or counts with the key's next change.
 */
function sharedSizeOf({ key, previous }: Change): number {
  return key.length + (previous === undefined ? 0 : portableLength(previous.text));
}

export function raise(start: HistoryStart, read: number, watch: number, number: number): void {
  start.read = Math.max(start.read, read);
  start.watch = Math.max(start.watch, watch);
  start.number = Math.max(start.number, number);
}

/** Advances `start` past the log entry that made this change. */
export function raisePast(start: HistoryStart, { version, number }: Change): void {
  raise(start, version, version + 1, number > 0 ? number + 1 : 0);
}

/**
 * The latest changes, in log order. A change keeps its position for as long as it is there. The history has two parts:
 *
 * - The *shared* changes are the longest run of complete entries that fits `limits`, and at least one entry. They are
 *   in snapshots, with their values. Snapshots of version 1 have no history, so only `shared.number` is equal on all
 *   members, and a command's result must not depend on anything else here.
 * - The *older* changes are as many as this member has room for. When the history is full, it drops old values first,
 *   and keeps the record of which keys changed. Only the reads and watches that need a dropped value fail.
 *
 * Invariant: `reach` ≤ `complete` ≤ `shared`.
 *
 * Example: revision 10 overwrites `a`, 11 overwrites `b`, and 12 overwrites `c`. With `limits.maxChanges` of 1, change
 * 12 is shared, and the other two are older. A read of `a` at revision 9 gets the value that change 10 replaced. Once
 * that value is dropped, `complete.read` is 10 and the read fails as compacted, but `b` can still be read at 9. Once
 * change 10 itself is dropped, `reach.read` is 10 too, and every read at 9 fails.
 */
export class History {
  readonly pagedReads = new PagedReads();
  /** The start of the shared changes. */
  readonly shared: HistoryStart = { read: 0, watch: 0, number: 0 };
  /** The start of the changes that still have all their values. */
  readonly complete: HistoryStart = { ...this.shared };
  /** The start of all changes. */
  readonly reach: HistoryStart = { ...this.shared };
  limits = defaultSharedLimits;
  /** Null keeps no older changes, as in application versions 1 and 2. */
  olderLimits: OlderLimits | null = null;
  readonly #changes = new ChangeList();
  /** The position of the oldest shared change. */
  #firstShared = 0;
  #sharedBytes = 0;
  #changeBytes = 0;
  readonly #values = new OldValues((position) => this.at(position), this.pagedReads);
  /** Samples for `maxAgeMs`: all changes before `position` were made by the cluster time `time`. */
  readonly #times: { readonly time: number; readonly position: number }[] = [];
  /** The changes before this position are older than `maxAgeMs`. */
  #firstRecent = 0;

  /**
   * Loads the changes of a snapshot. The first `olderCount` are older changes, stored without the values that they
   * replaced.
   */
  load(changes: readonly Change[], olderCount: number): void {
    for (const change of changes) this.#push(change);
    this.#firstShared = olderCount;
    for (const change of changes.slice(olderCount)) this.#sharedBytes += sharedSizeOf(change);
  }

  get first(): number {
    return this.#changes.first;
  }

  /** The position of the next change. */
  get end(): number {
    return this.#changes.end;
  }

  get length(): number {
    return this.end - this.#changes.first;
  }

  /** The size of the replaced values. */
  get bytes(): number {
    return this.#sharedBytes + this.#values.bytes;
  }

  /** The estimated heap usage of the changes and their replaced values. */
  get heapBytes(): number {
    return this.#changeBytes + this.bytes + (this.end - this.#firstShared) * recordOverheadBytes;
  }

  /**
   * The change number up to which changes will soon leave the shared history (the part that snapshots contain). Once
   * that history is half full, this covers its older half; until then, none of it.
   */
  get agingNumber(): number {
    const count = this.end - this.#firstShared;
    const isHalfFull = 2 * count > this.limits.maxChanges || 2 * this.#sharedBytes > this.limits.maxBytes;
    if (isHalfFull) return this.at(this.#firstShared + Math.floor(count / 2)).number;
    return this.shared.number - 1;
  }

  /** Drops the older changes to free their memory, and keeps only the shared ones (those that snapshots contain). */
  dropOlder(): void {
    this.#dropBefore(this.#firstShared);
  }

  at(position: number): Change {
    return this.#changes.at(position);
  }

  /** The position of the first change at or above a revision. */
  find(scale: Scale, revision: number): number {
    let low = this.#changes.first;
    let high = this.end;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.at(middle)[scale] < revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  sharedChanges(): readonly Change[] {
    return this.#changes.slice(this.#firstShared, this.end);
  }

  /** The newest `count` of the older changes. */
  olderChanges(count: number): readonly Change[] {
    const from = Math.max(this.#changes.first, this.#firstShared - count);
    return this.#changes.slice(from, this.#firstShared);
  }

  add(change: Change): void {
    this.#sharedBytes += this.#push(change);
    this.trim();
  }

  /**
   * Records the cluster time, and drops the older changes that have exceeded `maxAgeMs`. Call before each log entry.
   */
  advance(time: number): void {
    const times = this.#times;
    if (this.olderLimits === null || time < (times.at(-1)?.time ?? Number.NEGATIVE_INFINITY) + timeStepMs) return;
    times.push({ time, position: this.end });
    while (times[0]!.time < time - this.olderLimits.maxAgeMs) this.#firstRecent = times.shift()!.position;
    this.trim();
  }

  trim(): void {
    const { maxChanges, maxBytes } = this.limits;
    while (this.end - this.#firstShared > maxChanges || this.#sharedBytes > maxBytes) {
      const oldest = this.#changes.versionAt(this.#firstShared);
      if (oldest === this.#changes.versionAt(this.end - 1)) break;
      while (this.#changes.versionAt(this.#firstShared) === oldest) this.#unshare();
      raise(this.shared, oldest, oldest + 1, 0);
    }
    if (this.#changes.first < this.#firstShared) this.#trimOlder();
  }

  /** Forgets the states before `revision`. */
  compact(revision: number): void {
    this.#dropBefore(this.find('version', revision));
    this.raiseStart(revision, revision, 0);
  }

  /**
   * Drops the changes below a change number (an etcd revision). One log entry can have several change numbers, as when
   * it expires several leases. If only some are dropped, the state after that entry can be read, but no watch can start
   * at it.
   */
  compactNumber(number: number): void {
    const position = this.find('number', number);
    const last = position === this.#changes.first ? undefined : this.at(position - 1);
    this.#dropBefore(position);
    this.raiseStart(last?.version ?? 0, last === undefined ? 0 : last.version + 1, number);
  }

  raiseStart(read: number, watch: number, number: number): void {
    for (const start of [this.shared, this.complete, this.reach]) raise(start, read, watch, number);
  }

  /** Appends a change, and returns its `sharedSizeOf`. */
  #push(change: Change): number {
    if (change.record !== undefined && change.record !== droppedRecord) change.record.position = this.end;
    const size = sharedSizeOf(change);
    this.#changes.push(change, size);
    this.#changeBytes += changeOverheadBytes + 2 * change.key.length;
    return size;
  }

  #unshare(): void {
    const change = this.at(this.#firstShared);
    this.#sharedBytes -= this.#changes.sizeAt(this.#firstShared);
    if (change.number > 0) raise(this.shared, 0, 0, change.number + 1);
    if (change.previous !== undefined) this.#values.add(this.#firstShared);
    this.#firstShared++;
  }

  #trimOlder(): void {
    const { maxChanges = 0, maxBytes = 0, maxHeapBytes = 0 } = this.olderLimits ?? {};
    while (
      this.#changes.first < this.#firstShared &&
      (this.length > maxChanges || this.#changes.first < this.#firstRecent || this.#changeBytes > maxHeapBytes)
    ) {
      const version = this.#changes.versionAt(this.#changes.first);
      while (this.#changes.first < this.#firstShared && this.#changes.versionAt(this.#changes.first) === version) {
        this.#dropFirst();
      }
    }
    const maxValueBytes = Math.min(maxBytes, maxHeapBytes - this.#changeBytes);
    while (this.#values.bytes > 0 && this.bytes > maxValueBytes) this.#dropValue(this.#values.take());
  }

  #dropValue(position: number): void {
    raisePast(this.complete, this.at(position));
    this.#changes.dropPrevious(position);
  }

  #dropBefore(position: number): void {
    while (this.#firstShared < position) this.#unshare();
    while (this.#changes.first < position) this.#dropFirst();
  }

  #dropFirst(): void {
    const change = this.at(this.#changes.first);
    if (change.previous !== undefined && change.previous !== droppedRecord) {
      this.#values.removeOldest(this.#changes.first);
    }
    this.#changeBytes -= changeOverheadBytes + 2 * change.key.length;
    raisePast(this.reach, change);
    raisePast(this.complete, change);
    this.#changes.shift();
  }
}
