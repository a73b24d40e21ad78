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

/** What the cursors of a member share. */
export interface CursorHost {
  readonly history: ReadableHistory;
  /** The cursor has reached the end of the history, or has left it. */
  setLive(cursor: Cursor, isLive: boolean): void;
  /** The size of what the cursor holds has changed by `bytes`. */
  held(cursor: Cursor, bytes: number): void;
}

export interface Batch {
  /** Complete revisions, in order. */
  readonly changes: readonly Change[];
  /** Set if more may follow at once: the revision up to which nothing is left. */
  readonly through?: number;
}

/** A batch ends with the revision at which it has this many changes or bytes, or has looked at this many changes. */
const perBatch = { changes: 2_000, bytes: 1024 * 1024, scanned: 20_000 };

/** The previous value is usually the new one of an earlier change, so only the larger counts. */
function sizeOf({ record, previous }: Change): number {
  return 100 + Math.max(record?.bytes ?? 0, previous?.bytes ?? 0);
}

/**
 * A watcher's position in the history. At its end the cursor is *live*: it is shown its changes as they happen, and holds on to them,
 * so it need not search for them and compaction cannot overtake it. If the member runs short of room for that, it falls behind, holds
 * nothing, and reads the history.
 */
export class Cursor {
  readonly scope: WatchScope;
  heldBytes = 0;
  #held: Change[] = [];
  #isLive = false;
  /** No change below this revision is wanted. While the cursor is not live, it has got or holds every one below. */
  #next: number;
  readonly #host: CursorHost;
  readonly #options: CursorOptions;

  constructor(host: CursorHost, options: CursorOptions) {
    this.#host = host;
    this.#options = options;
    this.scope = options.scope;
    this.#next = options.from;
  }

  /** Whether it has given out every change so far. */
  get isCurrent(): boolean {
    return this.#isLive && this.#held.length === 0;
  }

  offer(change: Change): void {
    if (change[this.#options.scale] < this.#next) return;
    this.#count(sizeOf(change));
    if (this.#held.push(change) === 1) this.#options.notify();
  }

  /** It is shown no changes from `next` on, and will read them from the history. */
  fallBehind(next: Pick<Change, Scale>): void {
    this.#setLive(false);
    this.#next = Math.max(this.#next, next[this.#options.scale]);
    this.#options.notify();
  }

  /** Lets go of what it holds, to read that from the history too. */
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
    let [count, bytes] = [0, 0];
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

  #read(): Batch {
    const { history } = this.#host;
    const { scale, needsPrevious } = this.#options;
    const start = scale === 'version' ? 'watch' : 'number';
    const compacted = (oldest: number): Refusal => new Refusal({ kind: 'compacted', revision: this.#next, oldest });
    // `KvClient` is told where nothing at all is missing; etcd's clients expect the revision of their own compaction.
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
