import { Refusal } from '../engine/refusal.js';
import type { Change, Scale } from '../store/change.js';
import type { ReadableHistory } from '../store/history.js';
import { droppedRecord } from '../store/record.js';
import type { WatchScope } from './watch-index.js';

export interface CursorOptions {
  readonly scope: WatchScope;
  readonly scale: Scale;
  /** The first revision. */
  readonly from: number;
  readonly needsPrevious: boolean;
  /** Is called during an apply, when `take` may have something new. */
  notify(): void;
}

/** What a cursor needs of `Watches`. */
export interface CursorHost {
  readonly history: ReadableHistory;
  /** Starts pushing new changes to a cursor that has caught up, or stops when it falls behind or is closed. */
  setLive(cursor: Cursor, isLive: boolean): void;
  /** Called when the size of the cursor's buffer has changed by `bytes`. */
  held(cursor: Cursor, bytes: number): void;
}

export interface Batch {
  /** The changes in order. The changes of one revision are never split across batches. */
  readonly changes: readonly Change[];
  /** Set if more changes may be ready: the last revision that this batch covers. */
  readonly through?: number;
}

/** A batch ends at the next revision boundary once it reaches one of these limits. */
const perBatch = { changes: 2_000, bytes: 1024 * 1024, scanned: 20_000 };

/**
 * Estimates the memory of a buffered change. Only the larger of its two values counts, because the previous value is
 * usually shared with an earlier change.
 */
function sizeOf({ record, previous }: Change): number {
  return 100 + Math.max(record?.bytes ?? 0, previous?.bytes ?? 0);
}

/**
 * A watcher's position in the history. A cursor that has caught up is *live*: new changes are pushed into its buffer,
 * so it need not search for them and compaction cannot overtake it. If the member is short of memory, the cursor drops
 * its buffer and reads from the history again.
 */
export class Cursor {
  readonly scope: WatchScope;
  heldBytes = 0;
  #held: Change[] = [];
  #isLive = false;
  /** The lowest revision still wanted. While the cursor is not live, all earlier changes are delivered or buffered. */
  #next: number;
  readonly #host: CursorHost;
  readonly #options: CursorOptions;

  constructor(host: CursorHost, options: CursorOptions) {
    this.#host = host;
    this.#options = options;
    this.scope = options.scope;
    this.#next = options.from;
  }

  /** Whether the cursor has returned every change so far. */
  get isCurrent(): boolean {
    return this.#isLive && this.#held.length === 0;
  }

  /**
   * Buffers a new change for a live cursor. Only the first change of an empty buffer notifies the reader, which then
   * takes until none is left.
   */
  offer(change: Change): void {
    if (change[this.#options.scale] < this.#next) return;
    this.#count(sizeOf(change));
    if (this.#held.push(change) === 1) this.#options.notify();
  }

  /** Stops live delivery. The cursor will read the changes from `next` on from the history. */
  fallBehind(next: Pick<Change, Scale>): void {
    this.#setLive(false);
    this.#next = Math.max(this.#next, next[this.#options.scale]);
    this.#options.notify();
  }

  /** Drops the buffered changes to free memory. The cursor will read them from the history instead. */
  release(): void {
    const [first] = this.#held;
    if (first === undefined) return;
    this.close();
    this.#next = first[this.#options.scale];
  }

  /** Throws a `Refusal` if the history no longer has the next change. */
  take(): Batch {
    if (this.#held.length === 0) return this.#isLive ? { changes: [] } : this.#read();
    const { scale } = this.#options;
    const held = this.#held;
    let count = 0;
    let bytes = 0;
    for (const change of held) {
      if ((count >= perBatch.changes || bytes >= perBatch.bytes) && change[scale] !== held[count - 1]![scale]) break;
      count++;
      bytes += sizeOf(change);
    }
    this.#count(-bytes);
    const changes = held.splice(0, count);
    if (held.length > 0) return { changes, through: held[0]![scale] - 1 };
    return this.#isLive ? { changes } : { changes, through: this.#next - 1 };
  }

  close(): void {
    this.#setLive(false);
    this.#held = [];
    this.#count(-this.heldBytes);
  }

  /**
   * Reads the next batch from the history. The cursor becomes live in the call that reaches the end, so no commit can
   * fall between the two.
   */
  #read(): Batch {
    const { history } = this.#host;
    const { scale, needsPrevious } = this.#options;
    const start = scale === 'version' ? 'watch' : 'number';
    const compacted = (oldest: number): Refusal => new Refusal({ kind: 'compacted', revision: this.#next, oldest });
    // The history no longer has the next change. Tell a `KvClient` the oldest revision from which no value was dropped.
    // Tell an etcd client where the history starts, because it expects the revision of its own compaction.
    if (this.#next < history.reach[start]) throw compacted(history[scale === 'version' ? 'complete' : 'reach'][start]);
    const changes: Change[] = [];
    const first = history.find(scale, this.#next);
    for (let at = first, bytes = 0; at < history.end; at++) {
      const change = history.at(at);
      const revision = change[scale];
      const isEnough = changes.length >= perBatch.changes || bytes >= perBatch.bytes || at - first >= perBatch.scanned;
      if (isEnough && revision >= this.#next) return { changes, through: this.#next - 1 };
      this.#next = revision + 1;
      if (!this.scope.has(change.key)) continue;
      if (change.record === droppedRecord || (needsPrevious && change.previous === droppedRecord)) {
        this.#next = revision;
        const earlier = changes.filter((one) => one[scale] < revision);
        if (earlier.length === 0) throw compacted(history.complete[start]);
        return { changes: earlier, through: revision - 1 };
      }
      changes.push(change);
      bytes += sizeOf(change);
    }
    this.#setLive(true);
    return { changes };
  }

  #setLive(isLive: boolean): void {
    if (this.#isLive !== isLive) this.#host.setLive(this, isLive);
    this.#isLive = isLive;
  }

  #count(bytes: number): void {
    this.heldBytes += bytes;
    this.#host.held(this, bytes);
  }
}
