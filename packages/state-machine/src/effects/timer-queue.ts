/** The user's key, or the `order` of a timer that has none. */
export type TimerId = string | number;

export interface QueuedTimer {
  readonly id: TimerId;
  /** The cluster time from which it is due. */
  readonly at: number;
  /** Numbers the timers in the order of their making. */
  readonly order: number;
}

interface Slot extends QueuedTimer {
  position: number;
}

const isBefore = (a: Slot, b: Slot): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

/**
 * The pending timers in the order in which they run, as a binary heap. It is an index of the replicated timers. No two
 * have the same `order`, so `first` does not depend on how the heap was built.
 */
export class TimerQueue {
  readonly #heap: Slot[] = [];
  readonly #byId = new Map<TimerId, Slot>();

  get first(): QueuedTimer | undefined {
    return this.#heap[0];
  }

  /** Replaces the timer with the same id. */
  set(id: TimerId, { at, order }: Omit<QueuedTimer, 'id'>): void {
    this.delete(id);
    const slot = { id, at, order, position: this.#heap.length };
    this.#byId.set(id, slot);
    this.#heap.push(slot);
    this.#settle(slot);
  }

  delete(id: TimerId): void {
    const slot = this.#byId.get(id);
    if (slot === undefined) return;
    this.#byId.delete(id);
    const last = this.#heap.at(-1)!;
    this.#swap(slot, last);
    this.#heap.pop();
    if (last !== slot) this.#settle(last);
  }

  /** Moves a slot up or down to its place. */
  #settle(slot: Slot): void {
    const heap = this.#heap;
    while (slot.position > 0 && isBefore(slot, heap[(slot.position - 1) >> 1]!)) {
      this.#swap(slot, heap[(slot.position - 1) >> 1]!);
    }
    for (;;) {
      const left = heap[2 * slot.position + 1];
      const right = heap[2 * slot.position + 2];
      const child = right !== undefined && isBefore(right, left!) ? right : left;
      if (child === undefined || isBefore(slot, child)) return;
      this.#swap(slot, child);
    }
  }

  #swap(a: Slot, b: Slot): void {
    [a.position, b.position] = [b.position, a.position];
    this.#heap[a.position] = a;
    this.#heap[b.position] = b;
  }
}
