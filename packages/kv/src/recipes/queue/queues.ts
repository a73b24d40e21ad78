import type { Account } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import { flatCopy, flatKey } from '../../tree/flat-key.js';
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

/** The indexes of all queues. The store reports every write and every rollback to them. */
export class Queues {
  readonly dates = new SequenceDates();
  readonly byPrefix = new Sorted<QueueIndex>();
  /** The queues that the current entry has changed, in the order of their first change. Empty between entries. */
  readonly touched = new Set<QueueIndex>();
  /** Collects the deletions while leases expire. */
  #lapses: Lapse[] | null = null;
  readonly #timers = new Sorted<{ readonly queue: QueueIndex; readonly time: number }>();
  /** The queues that have results, by the magnitude of their size, largest first. */
  readonly #byResults = new Sorted<QueueIndex>();
  readonly #account: Account;
  #last: QueueIndex | undefined;

  constructor(account: Account) {
    this.#account = account;
  }

  /**
   * The key of the next result to evict. It comes from the queue with the most result bytes, so that a busy queue
   * cannot evict a quiet one's results. Results of the current entry are spared, because waiting callers must see them.
   */
  resultToEvict(index: number): string | undefined {
    for (const [, { prefix, results }] of this.#byResults.entries()) {
      const { name, version } = results.oldest!;
      if (version < index) return flatKey(prefix, `results/${name}`);
    }
    return undefined;
  }

  /** Returns the keys of queues that `expire` has deleted. */
  lapsesDuring(expire: () => void): Lapse[] {
    const lapses: Lapse[] = [];
    this.#lapses = lapses;
    expire();
    this.#lapses = null;
    return lapses;
  }

  /** The queue that is due first. */
  get earliest(): { readonly queue: QueueIndex; readonly time: number } | undefined {
    return this.#timers.first()?.[1];
  }

  /** Finds or creates a queue's index. It stays valid until `flush`, even if the queue has no keys. */
  open(prefix: string): QueueIndex {
    let queue = this.#last?.prefix === prefix ? this.#last : this.byPrefix.get(prefix);
    if (queue === undefined) {
      queue = new QueueIndex(flatCopy(prefix));
      this.byPrefix.toggle(queue.prefix, queue, true);
    }
    this.touched.add(queue);
    this.#last = queue;
    return queue;
  }

  /** Indexes and counts a key of a queue, or returns false. `at` is the length of the key's namespace. */
  replace(key: string, at: number, previous: KvRecord | undefined, record: KvRecord | undefined): boolean {
    if (!key.startsWith(queuesPrefix, at)) return false;
    const end = key.indexOf('/', at + queuesPrefix.length) + 1;
    if (end <= at + queuesPrefix.length + 1) return false;
    const queue = this.open(key.slice(0, end));
    const resultBytes = queue.results.bytes;
    queue.charge(this.#account, -1);
    queue.changed(key, previous, record);
    queue.charge(this.#account, 1);
    if (Math.clz32(resultBytes) !== Math.clz32(queue.results.bytes)) {
      this.#rank(queue, resultBytes, false);
      this.#rank(queue, queue.results.bytes, queue.results.bytes > 0);
    }
    if (previous !== undefined) this.#lapses?.push({ queue, path: key.slice(end), record: previous });
    return true;
  }

  #rank(queue: QueueIndex, resultBytes: number, isPresent: boolean): void {
    this.#byResults.toggle(flatKey(String.fromCharCode(Math.clz32(resultBytes)), queue.prefix), queue, isPresent);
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
