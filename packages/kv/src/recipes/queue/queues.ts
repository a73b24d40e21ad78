import type { KvRecord } from '../../store/record.js';
import { SequenceDates } from './dates.js';
import { queuesPrefix, sortable } from './layout.js';
import { QueueIndex } from './queue-index.js';
import { Sorted } from './sorted.js';

/** A key of a queue that was deleted with its lease. */
export interface Lapse {
  readonly queue: QueueIndex;
  readonly path: string;
  readonly record: KvRecord;
}

/** The indexes of all queues. The store reports every write to them, and every undoing of one. */
export class Queues {
  readonly dates = new SequenceDates();
  readonly byPrefix = new Sorted<QueueIndex>();
  /** The queues that the current entry has changed, in the order of their first change. Empty between entries. */
  readonly touched = new Set<QueueIndex>();
  /** Collects the deletions while leases expire. */
  lapses: Lapse[] | null = null;
  readonly #timers = new Sorted<{ readonly queue: QueueIndex; readonly time: number }>();
  #last: QueueIndex | undefined;

  /** The queue that is due first. */
  get earliest(): { readonly queue: QueueIndex; readonly time: number } | undefined {
    return this.#timers.first()?.[1];
  }

  /** The index stays valid until `flush`, also if the queue has no keys. */
  open(prefix: string): QueueIndex {
    let queue = this.#last?.prefix === prefix ? this.#last : this.byPrefix.get(prefix);
    if (queue === undefined) {
      queue = new QueueIndex(prefix);
      this.byPrefix.toggle(prefix, queue, true);
    }
    this.touched.add(queue);
    this.#last = queue;
    return queue;
  }

  /** `at` is the length of the key's namespace. */
  replace(key: string, at: number, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    if (!key.startsWith(queuesPrefix, at)) return;
    const end = key.indexOf('/', at + queuesPrefix.length) + 1;
    if (end <= at + queuesPrefix.length + 1) return;
    const [queue, path] = [this.open(key.slice(0, end)), key.slice(end)];
    queue.changed(path, previous, record);
    if (previous !== undefined) this.lapses?.push({ queue, path, record: previous });
  }

  /** Brings the wake times up to date, and forgets the queues without keys. */
  flush(): void {
    if (this.touched.size === 0) return;
    for (const queue of this.touched) {
      this.#setTimer(queue, queue.wakeTime);
      if (queue.keys === 0) this.byPrefix.toggle(queue.prefix, queue, false);
    }
    this.touched.clear();
    if (this.#last?.keys === 0) this.#last = undefined;
  }

  #setTimer(queue: QueueIndex, time: number): void {
    const key = time > Number.MAX_SAFE_INTEGER ? undefined : sortable(time) + queue.prefix;
    if (key === queue.timerKey) return;
    if (queue.timerKey !== undefined) this.#timers.toggle(queue.timerKey, { queue, time }, false);
    if (key !== undefined) this.#timers.toggle(key, { queue, time }, true);
    queue.timerKey = key;
  }
}
