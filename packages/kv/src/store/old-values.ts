import type { Change } from './change.js';
import type { PagedReads } from './paged-reads.js';
import { recordOverheadBytes } from './record.js';

interface SizeClass {
  /** Positions in the history, ascending from `head`. */
  positions: number[];
  head: number;
  bytes: number;
}

const sizeOf = ({ previous }: Change): number => previous!.bytes + recordOverheadBytes;

/**
 * Chooses which of the history's replaced values to drop. It is the oldest of the size class that takes the most
 * memory, so that a stream of large writes does not push out small values. Values that a paged read still needs come
 * last.
 */
export class OldValues {
  bytes = 0;
  /** The values grouped by size, with one class per power of two. */
  readonly #classes: SizeClass[] = Array.from({ length: 33 }, () => ({ positions: [], head: 0, bytes: 0 }));
  /** The classes outside this range have always been empty. */
  readonly #used = { first: 32, last: 0 };
  readonly #needed = new Set<number>();
  #neededBytes = 0;
  readonly #at: (position: number) => Change;
  readonly #reads: PagedReads;

  constructor(at: (position: number) => Change, reads: PagedReads) {
    this.#at = at;
    this.#reads = reads;
  }

  /** The change at `position` must have a previous value, and come after those that were added before. */
  add(position: number): void {
    const bytes = sizeOf(this.#at(position));
    const sizeClass = this.#classOf(bytes);
    this.#used.first = Math.min(this.#used.first, Math.clz32(bytes));
    this.#used.last = Math.max(this.#used.last, Math.clz32(bytes));
    sizeClass.positions.push(position);
    sizeClass.bytes += bytes;
    this.bytes += bytes;
  }

  /** The change at `position` must be the oldest that was added and not taken. */
  removeOldest(position: number): void {
    if (this.#needed.has(position)) this.#removeNeeded(position);
    else this.#shift(this.#classOf(sizeOf(this.#at(position))));
  }

  /** Removes the value to drop next, and returns its position. `bytes` must not be 0. */
  take(): number {
    while (this.#neededBytes <= this.bytes / 2) {
      const position = this.#shift(this.#largestClass());
      const change = this.#at(position);
      if (!this.#reads.need(change, position)) return position;
      this.#needed.add(position);
      this.#neededBytes += sizeOf(change);
      this.bytes += sizeOf(change);
    }
    const [position] = this.#needed;
    this.#removeNeeded(position!);
    return position!;
  }

  #largestClass(): SizeClass {
    let largest = this.#classes[this.#used.first]!;
    for (let i = this.#used.first + 1; i <= this.#used.last; i++) {
      if (this.#classes[i]!.bytes > largest.bytes) largest = this.#classes[i]!;
    }
    return largest;
  }

  #classOf(bytes: number): SizeClass {
    return this.#classes[Math.clz32(bytes)]!;
  }

  #shift(sizeClass: SizeClass): number {
    const position = sizeClass.positions[sizeClass.head++]!;
    const bytes = sizeOf(this.#at(position));
    sizeClass.bytes -= bytes;
    this.bytes -= bytes;
    if (2 * sizeClass.head > sizeClass.positions.length) {
      sizeClass.positions = sizeClass.positions.slice(sizeClass.head);
      sizeClass.head = 0;
    }
    return position;
  }

  #removeNeeded(position: number): void {
    const bytes = sizeOf(this.#at(position));
    this.#needed.delete(position);
    this.#neededBytes -= bytes;
    this.bytes -= bytes;
  }
}
