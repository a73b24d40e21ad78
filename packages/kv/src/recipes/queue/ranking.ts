import { flatKey } from '../../tree/flat-key.js';
import type { QueueIndex } from './queue-index.js';
import { Sorted } from './sorted.js';

const unranked = Math.clz32(0);

/** Orders queues by a size in bytes, rounded to a power of two, largest first. Queues of size 0 are left out. */
export class Ranking {
  readonly #queues = new Sorted<QueueIndex>();
  readonly #name: string;
  readonly #bytesOf: (queue: QueueIndex) => number;

  constructor(name: string, bytesOf: (queue: QueueIndex) => number) {
    this.#name = name;
    this.#bytesOf = bytesOf;
  }

  /** Call after each change of the queue. */
  update(queue: QueueIndex): void {
    const before = queue.ranks[this.#name] ?? unranked;
    const rank = Math.clz32(Math.min(this.#bytesOf(queue), 2 ** 31));
    if (rank === before) return;
    queue.ranks[this.#name] = rank;
    this.#queues.toggle(flatKey(String.fromCharCode(before), queue.prefix), queue, false);
    this.#queues.toggle(flatKey(String.fromCharCode(rank), queue.prefix), queue, rank !== unranked);
  }

  /**
   * Returns the highest-ranked queue that `matches`. Queues smaller than `leastBytes`, rounded down to a power of two,
   * are ignored.
   */
  find(matches: (queue: QueueIndex) => boolean, leastBytes = 0): QueueIndex | undefined {
    for (const [key, queue] of this.#queues.entries()) {
      if (key.charCodeAt(0) > Math.clz32(leastBytes)) break;
      if (matches(queue)) return queue;
    }
    return undefined;
  }
}
