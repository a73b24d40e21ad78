import { RaftError } from '@raft/core';
import type { KvRecord } from './record.js';

/** What one entry did to one key. */
export interface Change {
  readonly key: string;
  /** The log index of the entry. */
  readonly version: number;
  /** See `Store.changeNumber`; 0 for a change under application version 1. */
  readonly number: number;
  /** Undefined for a deletion. */
  readonly record: KvRecord | undefined;
  readonly previous: KvRecord | undefined;
}

export interface HistoryLimits {
  readonly maxChanges: number;
  readonly maxBytes: number;
}

/** How far back the history is complete. */
export interface HistoryStart {
  /** The lowest revision whose state can be read. */
  readonly read: number;
  /** The lowest revision from which a watch can start. */
  readonly watch: number;
  /** The lowest change number that can be read or watched. */
  readonly number: number;
}

/** The bytes are in every snapshot, and take about four times as much disk with the log, however small the map is. */
const defaultLimits: HistoryLimits = { maxChanges: 20_000, maxBytes: 4 * 1024 * 1024 };

/** What the history alone keeps alive: the new value is in the tree, or is counted by the next change of the key. */
function sizeOf({ key, previous }: Change): number {
  return key.length + (previous?.text.length ?? 0);
}

/**
 * The latest changes, in log order: the longest run of complete entries that fits the limits, and at least one entry.
 *
 * Snapshots of version 1 have no history, so members can differ in the changes before application version 2. Only `start.number`
 * is equal on all of them, and a command's result must not depend on anything else here.
 */
export class History {
  #changes: Change[];
  /** The changes before this position were dropped. */
  #head = 0;
  #bytes = 0;
  readonly #start: { -readonly [Name in keyof HistoryStart]: number };

  constructor(
    changes: Change[] = [],
    start: HistoryStart = { read: 0, watch: 0, number: 0 },
    public limits = defaultLimits,
  ) {
    this.#changes = changes;
    this.#start = { ...start };
    for (const change of changes) this.#bytes += sizeOf(change);
  }

  get start(): HistoryStart {
    return this.#start;
  }

  get length(): number {
    return this.#changes.length - this.#head;
  }

  /** Positions count from the oldest change, and are valid until the history next changes. */
  at(position: number): Change {
    return this.#changes[this.#head + position]!;
  }

  /** The position of the first change whose `field` is at least `value`. */
  find(field: 'version' | 'number', value: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.at(middle)[field] < value) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  all(): readonly Change[] {
    return this.#changes.slice(this.#head);
  }

  add(change: Change): void {
    this.#changes.push(change);
    this.#bytes += sizeOf(change);
    this.trim();
  }

  trim(): void {
    const { maxChanges, maxBytes } = this.limits;
    while (this.length > maxChanges || this.#bytes > maxBytes) {
      const { version } = this.at(0);
      if (version === this.at(this.length - 1).version) return;
      this.dropBefore(version + 1);
      this.raiseStart(version, version + 1, 0);
    }
  }

  /** Forgets the states before `revision`. */
  compact(revision: number): void {
    this.dropBefore(revision);
    this.raiseStart(revision, revision, 0);
  }

  /** Forgets the changes below a change number. That can split an entry, whose revision can then be read but not watched. */
  compactNumber(number: number): void {
    const count = this.find('number', number);
    const last = count === 0 ? undefined : this.at(count - 1);
    this.dropFirst(count);
    this.raiseStart(last?.version ?? 0, last === undefined ? 0 : last.version + 1, number);
  }

  raiseStart(read: number, watch: number, number: number): void {
    const start = this.#start;
    start.read = Math.max(start.read, read);
    start.watch = Math.max(start.watch, watch);
    start.number = Math.max(start.number, number);
  }

  private dropBefore(revision: number): void {
    let count = 0;
    while (count < this.length && this.at(count).version < revision) count++;
    this.dropFirst(count);
  }

  private dropFirst(count: number): void {
    for (let left = count; left > 0; left--) {
      const change = this.at(0);
      this.#bytes -= sizeOf(change);
      if (change.number > 0) this.raiseStart(0, 0, change.number + 1);
      this.#changes[this.#head++] = dropped;
    }
    if (this.#head <= this.length) return;
    this.#changes = this.#changes.slice(this.#head);
    this.#head = 0;
  }
}

/** Takes the place of a dropped change, which releases its values at once. */
const dropped: Change = { key: '', version: 0, number: 0, record: undefined, previous: undefined };

export function compacted(revision: number, oldestRevision: number): RaftError {
  const message = `revision ${revision} was compacted: the map's history starts at ${oldestRevision}. Read the current state, and continue from its revision`;
  return new RaftError('RAFT_COMPACTED', message, { details: { revision, oldestRevision } });
}
