import type { Account } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import { flatCopy } from '../../tree/flat-key.js';
import { since } from '../../versions.js';
import { namespaceLength } from '../layout.js';
import { SequenceDates } from './dates.js';
import { queuesPrefix, sortable } from './layout.js';
import { QueueIndex } from './queue-index.js';
import { Ranking } from './ranking.js';
import { Sorted } from './sorted.js';

/** A queue's key that was deleted because its lease expired, such as the claim of a worker that has died. */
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
  /**
   * Three rankings of the queues, largest first, from which eviction chooses the queue that loses a job result.
   * `byResults` measures all stored results. `byExpendable` measures those that can be evicted without losing a custom
   * job id. `byUnretained` is like `byResults`, but omits queues that have a retention rule for completed jobs.
   */
  readonly byResults = new Ranking('all', ({ results }) => results.bytes);
  readonly byExpendable = new Ranking('expendable', ({ results }) => results.expendableBytes);
  readonly byUnretained = new Ranking('unretained', ({ results, retention }) =>
    retention.completed ? 0 : results.bytes,
  );
  /** The sum of `QueueIndex.freeableBytes` over all queues. */
  freeableBytes = 0;
  readonly #account: Account;
  /** Shared with the indexes of all queues. */
  readonly #map = { version: 1 };
  #last: QueueIndex | undefined;

  constructor(account: Account) {
    this.#account = account;
  }

  /**
   * Recomputes the quota usage of all queues by the rules of this application version, and uses those rules from now
   * on.
   */
  countAt(version: number): void {
    Object.assign(this.#account, this.accountAt(version));
    this.#map.version = version;
  }

  /** Like `countAt`, for a map that has keys. Those that the new version reads differently are indexed again. */
  upgrade(version: number, get: (key: string) => KvRecord | undefined): void {
    const isCrossed = this.#map.version < since.heldGroups && version >= since.heldGroups;
    const keys = isCrossed ? [...this.byPrefix.entries()].flatMap(([, queue]) => [...queue.keysOfVersion10()]) : [];
    for (const key of keys) this.replace(key, namespaceLength(key), get(key), undefined);
    this.countAt(version);
    for (const key of keys) this.replace(key, namespaceLength(key), undefined, get(key));
    this.flush();
  }

  /** Computes the map's memory usage by the rules of the given application version. */
  accountAt(version: number): Account {
    const account = { ...this.#account };
    for (const [, queue] of this.byPrefix.entries('')) {
      queue.charge(account, -1, this.#map.version);
      queue.charge(account, 1, version);
    }
    return account;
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
      queue = new QueueIndex(flatCopy(prefix), this.#map);
      this.byPrefix.toggle(queue.prefix, queue, true);
    }
    this.touched.add(queue);
    this.#last = queue;
    return queue;
  }

  /**
   * Updates a queue's index and quota usage after one of its keys has changed. Returns false if the key belongs to no
   * queue. `at` is the length of the key's namespace.
   */
  replace(key: string, at: number, previous: KvRecord | undefined, record: KvRecord | undefined): boolean {
    if (!key.startsWith(queuesPrefix, at)) return false;
    const end = key.indexOf('/', at + queuesPrefix.length) + 1;
    if (end <= at + queuesPrefix.length + 1) return false;
    const queue = this.open(key.slice(0, end));
    queue.charge(this.#account, -1, this.#map.version);
    this.freeableBytes -= queue.freeableBytes;
    queue.changed(key, previous, record);
    this.freeableBytes += queue.freeableBytes;
    queue.charge(this.#account, 1, this.#map.version);
    this.byResults.update(queue);
    this.byExpendable.update(queue);
    this.byUnretained.update(queue);
    if (previous !== undefined) this.#lapses?.push({ queue, path: key.slice(end), record: previous });
    return true;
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
