import { smallBatchBytes } from './commands.js';

/** The bounds of the time for which batches stay small after a rejection. */
const smallForMs = { least: 10, most: 1_000 };

/**
 * Keeps forwarded urgent batches small while the leader has no room for large ones.
 *
 * A small batch carries few renewals per round trip, and a rejected large batch carries none. So a large batch is
 * tried again after half of the time that the overload has lasted: 5 s later, if the overload has lasted for 10 s.
 */
export class UrgentBatchLimit {
  #overloadedSince: number | null = null;
  #smallUntil = Number.NEGATIVE_INFINITY;

  bytesAt(now: number): number {
    return now < this.#smallUntil ? smallBatchBytes : Number.POSITIVE_INFINITY;
  }

  /** The leader had no room for a large batch. */
  rejected(sentAt: number, now: number): void {
    this.#overloadedSince ??= sentAt;
    const halfMs = (now - this.#overloadedSince) / 2;
    this.#smallUntil = now + Math.max(smallForMs.least, Math.min(smallForMs.most, halfMs));
  }

  accepted(sentAt: number): void {
    if (sentAt >= this.#smallUntil) this.#overloadedSince = null;
  }
}
