import type { Change } from './change.js';
import type { PagedReads } from './paged-reads.js';
import { recordOverheadBytes } from './record.js';

interface SizeClass {
  /** Positions in the history, ascending from `head`. */
  positions: number[];
  head: number;
  bytes: number;
}

/** Queues of replaced values, with one queue per power of two of their size. */
class ValuesBySize {
  bytes = 0;
  readonly #classes: SizeClass[] = Array.from({ length: 33 }, () => ({ positions: [], head: 0, bytes: 0 }));
  /** The lowest and highest index in `#classes` that has ever held a value. `take` searches only between them. */
  readonly #used = { first: 32, last: 0 };
  readonly #sizeAt: (position: number) => number;

  constructor(at: (position: number) => Change) {
    this.#sizeAt = (position) => at(position).previous!.bytes + recordOverheadBytes;
  }

  add(position: number): void {
    const bytes = this.#sizeAt(position);
    const sizeClass = this.#classes[Math.clz32(bytes)]!;
    this.#used.first = Math.min(this.#used.first, Math.clz32(bytes));
    this.#used.last = Math.max(this.#used.last, Math.clz32(bytes));
    sizeClass.positions.push(position);
    sizeClass.bytes += bytes;
    this.bytes += bytes;
  }

  /** Removes the value if it is the oldest of its class, and returns whether it was. */
  removeIfOldest(position: number): boolean {
    const sizeClass = this.#classes[Math.clz32(this.#sizeAt(position))]!;
    if (sizeClass.positions[sizeClass.head] !== position) return false;
    this.#shift(sizeClass);
    return true;
  }

  /** Removes the oldest value of the class that takes the most memory, and returns its position. */
  take(): number {
    let largest = this.#classes[this.#used.first]!;
    for (let i = this.#used.first + 1; i <= this.#used.last; i++) {
      if (this.#classes[i]!.bytes > largest.bytes) largest = this.#classes[i]!;
    }
    return this.#shift(largest);
  }

  #shift(sizeClass: SizeClass): number {
    const position = sizeClass.positions[sizeClass.head++]!;
    const bytes = this.#sizeAt(position);
    sizeClass.bytes -= bytes;
    this.bytes -= bytes;
    if (2 * sizeClass.head > sizeClass.positions.length) {
      sizeClass.positions = sizeClass.positions.slice(sizeClass.head);
      sizeClass.head = 0;
    }
    return position;
  }
}

/**
 * Chooses which of the history's replaced values to drop. It is the oldest of the size class that takes the most
 * memory, so that a stream of large writes does not push out small values. Values that a paged read still needs come
 * last.
 */
export class OldValues {
  readonly #others: ValuesBySize;
  /**
   * The values that a paged read still needs. A `Set` would be slow here: finding its first item takes longer with each
   * deletion.
   */
  readonly #needed: ValuesBySize;
  readonly #at: (position: number) => Change;
  readonly #reads: PagedReads;

  constructor(at: (position: number) => Change, reads: PagedReads) {
    this.#others = new ValuesBySize(at);
    this.#needed = new ValuesBySize(at);
    this.#at = at;
    this.#reads = reads;
  }

  get bytes(): number {
    return this.#others.bytes + this.#needed.bytes;
  }

  /**
   * Tracks the value that the change at `position` has replaced. It must have one, and positions must be added in
   * ascending order.
   */
  add(position: number): void {
    this.#others.add(position);
  }

  /**
   * Stops tracking the value at `position`, whose change is leaving the history. It must be the oldest tracked value.
   */
  removeOldest(position: number): void {
    if (!this.#others.removeIfOldest(position)) this.#needed.removeIfOldest(position);
  }

  /** Removes the value to drop next, and returns its position. `bytes` must not be 0. */
  take(): number {
    while (this.#needed.bytes <= this.#others.bytes) {
      const position = this.#others.take();
      if (!this.#reads.need(this.#at(position), position)) return position;
      this.#needed.add(position);
    }
    return this.#needed.take();
  }
}
