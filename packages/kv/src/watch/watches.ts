import type { WatchContext, Watcher } from '@raft/core';
import { type Change, compacted, type History } from '../store/history.js';
import { WatchIndex, type WatchScope } from './watch-index.js';

interface Amount {
  readonly changes: number;
  /** Of keys and values. */
  readonly length: number;
}

/** The most that a watch holds for its reader, and that it hands out at once; each apart from the rest of one entry. */
const maxHeld: Amount = { changes: 20_000, length: 32 * 1024 * 1024 };
const maxTaken: Amount = { changes: 5_000, length: 4 * 1024 * 1024 };
/** The most changes that a watch reads from the history at once, whether or not they concern it. */
const maxScanned = 10_000;

/** The previous value is usually the new one of an earlier change, so only the larger counts. */
function lengthOf({ key, record, previous }: Change): number {
  return key.length + Math.max(record?.text.length ?? 0, previous?.text.length ?? 0);
}

/** The watches on this node. They are not replicated state. */
export class Watches {
  readonly #live = new WatchIndex<Watch>();

  constructor(private readonly history: () => History) {}

  open<E>(scope: WatchScope, context: WatchContext, eventOf: (change: Change) => E): Watcher<E> {
    const watch = new Watch(scope, context, this.#live, this.history);
    return {
      take() {
        const { events: changes, through } = watch.take();
        const events = changes.map(eventOf);
        return through === undefined ? { events } : { events, through };
      },
      close: () => watch.close(),
    };
  }

  changed(change: Change): void {
    this.#live.forEachOf(change.key, (watch) => watch.offer(change));
  }

  /** A snapshot has replaced the state after `index`: the watches continue from its history. */
  restored(index: number): void {
    for (const watch of this.#live.all()) watch.fallBehind(index + 1);
  }
}

/**
 * A live watch is given its changes as they happen, so compaction cannot overtake it. One whose reader is too slow leaves the
 * index, costs writes nothing, and catches up from the history.
 */
class Watch implements Watcher<Change> {
  readonly #queue: Change[] = [];
  #length = 0;
  #isLive = false;
  /** No change below this version is wanted. While the watch is not live, it has got every one below. */
  #next: number;

  constructor(
    readonly scope: WatchScope,
    private readonly context: WatchContext,
    private readonly live: WatchIndex<Watch>,
    private readonly history: () => History,
  ) {
    this.#next = context.from;
  }

  offer(change: Change): void {
    if (change.version < this.#next) return;
    if (this.#isFull && change.version !== this.#queue.at(-1)!.version) this.fallBehind(change.version);
    else if (this.#enqueue(change) === 1) this.context.notify();
  }

  fallBehind(next: number): void {
    this.close();
    this.#next = Math.max(this.#next, next);
    this.context.notify();
  }

  take(): ReturnType<Watcher<Change>['take']> {
    if (!this.#isLive && this.#queue.length === 0) this.#catchUp();
    const events = this.#dequeue();
    const [rest] = this.#queue;
    if (rest !== undefined) return { events, through: rest.version - 1 };
    return this.#isLive ? { events } : { events, through: this.#next - 1 };
  }

  close(): void {
    if (this.#isLive) this.live.delete(this);
    this.#isLive = false;
  }

  #catchUp(): void {
    const history = this.history();
    if (this.#next < history.start.watch) throw compacted(this.#next, history.start.watch);
    const first = history.find('version', this.#next);
    for (let at = first; at < history.length; at++) {
      const change = history.at(at);
      if (change.version >= this.#next && (this.#isFull || at - first >= maxScanned)) return;
      this.#next = change.version + 1;
      if (this.scope.has(change.key)) this.#enqueue(change);
    }
    this.#isLive = true;
    this.live.add(this);
  }

  get #isFull(): boolean {
    return this.#queue.length >= maxHeld.changes || this.#length >= maxHeld.length;
  }

  #enqueue(change: Change): number {
    this.#length += lengthOf(change);
    return this.#queue.push(change);
  }

  #dequeue(): Change[] {
    const queue = this.#queue;
    let count = 0;
    let length = 0;
    for (const change of queue) {
      const isEnough = count >= maxTaken.changes || length >= maxTaken.length;
      if (isEnough && change.version !== queue[count - 1]!.version) break;
      count++;
      length += lengthOf(change);
    }
    this.#length -= length;
    return queue.splice(0, count);
  }
}
