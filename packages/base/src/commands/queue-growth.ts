/** The calls that join a queue within this share of their timeouts are one burst, and do not count as following each other. */
const burstShare = 1 / 4;

/** The calls that have joined a queue at about the same time. */
export interface Burst {
  endsAt: number;
  /** The counts of the queue when the burst ended; null until then. */
  counts: { readonly joined: number; readonly served: number } | null;
}

/** Tells a flood from a burst. Only in a flood does a rejection help, because it makes room for a later call. */
export class QueueGrowth {
  #joined = 0;
  #served = 0;
  #burst: Burst | null = null;
  /** The shortest timeout in the newest burst. */
  #shortestMs = 0;
  #isFlooded = false;

  get isFlooded(): boolean {
    return this.#isFlooded;
  }

  joined(deadline: number, timeoutMs: number): Burst {
    this.#joined++;
    this.#shortestMs = this.#burst === null ? timeoutMs : Math.min(this.#shortestMs, timeoutMs);
    this.#burst ??= { endsAt: Number.POSITIVE_INFINITY, counts: null };
    this.#burst.endsAt = Math.min(this.#burst.endsAt, deadline - (1 - burstShare) * timeoutMs);
    return this.#burst;
  }

  served(count: number): void {
    this.#served += count;
  }

  /**
   * The queue has passed on all that it can for now. The callers of `returning` commands in the log may call again once
   * they have their results, which lengthens the queue and is no flood.
   */
  endTurn(now: number, isEmpty: boolean, returning = 0): void {
    if (isEmpty) {
      this.#isFlooded = false;
      this.#burst = null;
    } else if (this.#burst !== null && now >= this.#burst.endsAt) {
      this.#burst.counts = { joined: this.#joined + returning, served: this.#served };
      this.#burst = null;
    }
  }

  /**
   * Whether more calls have arrived than were served since the burst of a late call. That then holds until the queue is
   * empty. If all the newest calls have ten times its `timeoutMs`, they can wait, and it takes ten times as many.
   */
  isFloodedSince(burst: Burst | null, timeoutMs: number): boolean {
    const patience = Math.max(1, this.#shortestMs / timeoutMs);
    const then = burst?.counts ?? null;
    if (then !== null && this.#joined - then.joined > (this.#served - then.served) * patience) {
      this.#isFlooded = true;
    }
    return this.#isFlooded;
  }
}
