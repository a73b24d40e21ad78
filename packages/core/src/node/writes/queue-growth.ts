/** The state of a queue after the turn in which a call joined it. The calls of a burst share one, so none follows another. */
export interface QueueMark {
  surplus: number;
  /** The total time in which the event loop had been blocked. */
  blockedMs: number;
}

/** Tells a flood from a burst. Only in a flood does a rejection help, because it makes room for a later call. */
export class QueueGrowth {
  /** The calls that have joined the queue, less those that were served from it. */
  #surplus = 0;
  #mark: QueueMark | null = null;
  #isFlooded = false;

  joined(): QueueMark {
    this.#surplus++;
    this.#mark ??= { surplus: Number.POSITIVE_INFINITY, blockedMs: Number.POSITIVE_INFINITY };
    return this.#mark;
  }

  served(count: number): void {
    this.#surplus -= count;
  }

  /** The queue has passed on all that it can for now. */
  endTurn(isEmpty: boolean, blockedMs: number): void {
    if (isEmpty) this.#isFlooded = false;
    if (this.#mark === null) return;
    this.#mark.surplus = this.#surplus;
    this.#mark.blockedMs = blockedMs;
    this.#mark = null;
  }

  /** Whether more calls have arrived than were served while a late call waited. That then holds until the queue is empty. */
  isFloodedSince(mark: QueueMark | null): boolean {
    this.#isFlooded ||= mark !== null && this.#surplus > mark.surplus;
    return this.#isFlooded;
  }
}
