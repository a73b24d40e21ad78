/** Estimates how large a state is, for operators. It reads only the first entries of a large collection. */
import { isObject, kindOf } from './kinds.js';

/** About how many values one estimate reads. */
const budgetOfState = 20_000;
const bytesPerValue = 8;

/**
 * JavaScript can only list the keys of an object all at once. So the estimate of a large one is kept for this many times
 * as long as it took.
 */
const restFactor = 1_000;
const kept = new WeakMap<object, { readonly bytes: number; readonly until: number }>();

/** The length of all texts and bytes in `state`, and 8 bytes for every other value. */
export function sizeOf(state: object): number {
  return Math.round(new Estimate().of(state, budgetOfState));
}

class Estimate {
  #steps = 0;

  of(value: unknown, budget: number): number {
    this.#steps++;
    if (typeof value === 'string' || value instanceof Uint8Array) return value.length;
    if (!isObject(value)) return bytesPerValue;
    const kind = kindOf(value);
    if (kind === 'object') return this.#ofObject(value, budget);
    if (kind === undefined || kind === 'leaf') return bytesPerValue;
    const items = value as unknown[] | Map<unknown, unknown> | Set<unknown>;
    const count = Array.isArray(items) ? items.length : items.size;
    return this.#ofItems<unknown>(items, count, budget, (item, share) =>
      kind === 'map' ? this.#ofEntry(item as [unknown, unknown], share) : this.of(item, share),
    );
  }

  #ofObject(object: object, budget: number): number {
    const startedAt = performance.now();
    const known = kept.get(object);
    if (known !== undefined && startedAt < known.until) return known.bytes;
    const keys = Object.keys(object);
    const read = (key: string, share: number): number => this.#ofEntry([key, Reflect.get(object, key)], share);
    const bytes = this.#ofItems(keys, keys.length, budget, read);
    if (keys.length > budgetOfState) {
      kept.set(object, { bytes, until: startedAt + restFactor * (performance.now() - startedAt) });
    }
    return bytes;
  }

  #ofEntry([key, value]: readonly [unknown, unknown], budget: number): number {
    return this.of(key, budget) + this.of(value, budget);
  }

  /** Reads items until the budget is spent, and takes the others to be like them. */
  #ofItems<T>(items: Iterable<T>, count: number, budget: number, read: (item: T, share: number) => number): number {
    // Each of a few items gets its part, and each of many gets enough for a record. They may all take a little more.
    const share = Math.max(budget / (2 * count), Math.sqrt(budget));
    const end = this.#steps + 2 * budget;
    let [bytes, seen] = [0, 0];
    for (const item of items) {
      bytes += read(item, share);
      seen++;
      if (this.#steps >= end) break;
    }
    return bytesPerValue + (seen === 0 ? 0 : (bytes * count) / seen);
  }
}
