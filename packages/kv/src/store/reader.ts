import type { TreeView } from '../tree/view.js';
import { contains, type KeyRange } from './key-range.js';
import type { KvRecord } from './record.js';
import type { Store } from './store.js';

type Pair = readonly [key: string, record: KvRecord];

/** Reads a range as it is now, or as it was before a position of the history. Valid until the store changes. */
export class RangeReader {
  readonly #view: TreeView<KvRecord>;
  readonly #range: KeyRange;
  /** The earlier records of the keys that have changed since; undefined for a key that was absent. */
  readonly #earlier = new Map<string, KvRecord | undefined>();

  constructor({ tree, history }: Store, range: KeyRange, position = history.length) {
    this.#view = tree.peek();
    this.#range = range;
    for (let at = history.length - 1; at >= position; at--) {
      const { key, previous } = history.at(at);
      if (contains(range, key)) this.#earlier.set(key, previous);
    }
  }

  /** Subtracts the ranks of the two bounds instead of iterating. */
  count(): number {
    const view = this.#view;
    const { start, end } = this.#range;
    let count = Math.max(0, view.rank((key) => end === null || key < end) - view.rank((key) => key < start));
    for (const [key, record] of this.#earlier) {
      count += Number(record !== undefined) - Number(view.get(key) !== undefined);
    }
    return count;
  }

  *pairs(reverse = false): Generator<Pair> {
    const range = this.#range;
    const earlier = [...this.#earlier].filter((pair): pair is [string, KvRecord] => pair[1] !== undefined);
    const comesFirst = (a: string, b: string): boolean => (reverse ? a > b : a < b);
    // The next one is at the end.
    earlier.sort(([a], [b]) => (comesFirst(a, b) ? 1 : -1));
    for (const pair of reverse ? this.#view.entriesBefore(range.end) : this.#view.entries(range.start)) {
      if (!contains(range, pair[0])) break;
      while (earlier.length > 0 && comesFirst(earlier.at(-1)![0], pair[0])) yield earlier.pop()!;
      if (!this.#earlier.has(pair[0])) yield pair;
    }
    yield* earlier.reverse();
  }
}
