import { type Configuration, type EntryBlock, EntryType, RaftError, type SnapshotMetadata } from '@raft/base';
import { BlockCache } from './block-cache.js';
import { ConfigurationHistory, decodeConfiguration } from './configuration.js';
import { SizeIndex } from './size-index.js';
import { isAfter, type LogPosition, TermIndex } from './terms.js';

/**
 * The in-memory view of the log: the term of every entry, the latest entries themselves, and the configurations. It
 * does no I/O; changes become durable through the write queue.
 */
export class RaftLog {
  readonly cache = new BlockCache();
  /** Approximate bytes of the retained entries, for compaction. */
  readonly sizes = new SizeIndex();
  /** The acknowledged end of the log before storage corruption, if that is beyond the surviving entries. */
  promised: LogPosition | null = null;
  /** Entries up to here were stored before this start, so committing and applying them is a replay. */
  replayedTo = 0;
  /** The last entry that the history has read; Infinity if none is written. Later ones are kept, within limits. */
  archivedTo = Number.POSITIVE_INFINITY;
  private terms: TermIndex;
  private configurations: ConfigurationHistory;
  private clusterTimeOfLast = 0;
  private latestSnapshot: SnapshotMetadata | null;

  constructor(snapshot: SnapshotMetadata | null = null, start?: LogPosition) {
    this.latestSnapshot = snapshot;
    this.terms = new TermIndex(start ?? snapshotPosition(snapshot));
    this.configurations = historyOf(snapshot);
    this.clusterTimeOfLast = snapshot?.clusterTime ?? 0;
  }

  /** The position before the first retained entry. */
  get start(): LogPosition {
    return this.terms.start;
  }

  get firstIndex(): number {
    return this.terms.start.index + 1;
  }

  get lastIndex(): number {
    return this.terms.last;
  }

  get lastTerm(): number {
    return this.terms.lastTerm;
  }

  get snapshot(): SnapshotMetadata | null {
    return this.latestSnapshot;
  }

  /** The configuration in effect: the last one in the log, committed or not. */
  get configuration(): Configuration {
    return this.configurations.last.configuration;
  }

  get configurationIndex(): number {
    return this.configurations.last.index;
  }

  /** Cluster time of the last entry. */
  get clusterTime(): number {
    return this.clusterTimeOfLast;
  }

  configurationAt(index: number): { readonly index: number; readonly configuration: Configuration } {
    return this.configurations.at(index);
  }

  termAt(index: number): number | undefined {
    return this.terms.termAt(index);
  }

  matches(index: number, term: number): boolean {
    return this.terms.termAt(index) === term;
  }

  /** Whether the log has every entry that this node acknowledged and that was not replaced since. */
  get isWhole(): boolean {
    return this.promised === null || !isAfter(this.promised, { index: this.lastIndex, term: this.lastTerm });
  }

  /** Whether a log that ends at `position` is at least as up to date as this one (§5.4.1). */
  isUpToDate(position: LogPosition): boolean {
    return !isAfter({ index: this.lastIndex, term: this.lastTerm }, position);
  }

  lastAtMost(index: number, term: number): LogPosition {
    return this.terms.lastAtMost(index, term);
  }

  /** Appends a block that starts right after the last entry. */
  append(block: EntryBlock): void {
    if (block.firstIndex !== this.lastIndex + 1) {
      throw RaftError.internal(`entries from ${block.firstIndex} after a log that ends at ${this.lastIndex}`);
    }
    this.terms.append(block.count, block.term);
    this.cache.append(block);
    this.sizes.append(block.lastIndex, block.byteLength);
    this.clusterTimeOfLast = block.clusterTime;
    if (!block.has(EntryType.config)) return;
    // After a restart the log may begin before the snapshot, which already covers these configurations.
    const known = this.latestSnapshot?.configurationIndex ?? 0;
    for (const entry of block.entries()) {
      if (entry.type !== EntryType.config || entry.index <= known) continue;
      this.configurations.append(entry.index, decodeConfiguration(entry.data));
    }
  }

  /** Drops `index` and everything after it. True when that rolled a configuration back. */
  truncateFrom(index: number): boolean {
    this.terms.truncateFrom(index);
    this.replayedTo = Math.min(this.replayedTo, index - 1);
    const held = this.cache.bytes;
    this.cache.truncateFrom(index);
    this.sizes.truncateFrom(index, held - this.cache.bytes);
    return this.configurations.truncateFrom(index);
  }

  /** The first index of `block` that this log does not hold with the same term; one past the block when it holds all. */
  firstDifference(block: EntryBlock): number {
    let index = block.firstIndex;
    while (index <= block.lastIndex && index <= this.lastIndex) {
      if (this.terms.termAt(index) !== block.term) return index;
      index = Math.min(this.terms.endOfTermAt(index), block.lastIndex + 1);
    }
    return index;
  }

  /** A snapshot of this log's own entries is durable. */
  snapshotTaken(snapshot: SnapshotMetadata): void {
    this.latestSnapshot = snapshot;
  }

  /** Drops the entries up to `index`, which the snapshot must cover. */
  compactTo(index: number): void {
    this.terms.compactTo(index);
    this.sizes.compactTo(index);
    this.configurations.compactTo(index);
  }

  /** Replaces everything by a snapshot that another node sent. */
  reset(snapshot: SnapshotMetadata): void {
    this.replayedTo = 0;
    this.latestSnapshot = snapshot;
    this.terms = new TermIndex(snapshotPosition(snapshot));
    this.configurations = historyOf(snapshot);
    this.clusterTimeOfLast = snapshot.clusterTime;
    this.cache.clear();
    this.sizes.clear();
  }
}

function snapshotPosition(snapshot: SnapshotMetadata | null): LogPosition {
  return snapshot === null ? { index: 0, term: 0 } : { index: snapshot.index, term: snapshot.term };
}

function historyOf(snapshot: SnapshotMetadata | null): ConfigurationHistory {
  if (snapshot === null) return new ConfigurationHistory();
  return new ConfigurationHistory({ index: snapshot.configurationIndex, configuration: snapshot.configuration });
}
