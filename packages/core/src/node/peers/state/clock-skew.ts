import type { ClockReading } from '../../loop/peer-payloads.js';

interface Comparison {
  readonly ours: number;
  readonly theirs: number;
  /** The maximum error of `theirs`, in either direction. */
  readonly errorMs: number;
  readonly startedAt: number;
}

/** Minimum time between two readings for a drift estimate. */
const baselineMs = 30_000;

/** Compares a peer's clocks with this node's. */
export class ClockSkew {
  /** A lower bound of how far the peer's wall clock is ahead, in milliseconds, after allowing for network delay. */
  wallMs = 0;
  /** A lower bound of the fraction by which the peer's monotonic clock runs faster; 0 for the first 30 seconds. */
  drift = 0;
  private first: Comparison | null = null;

  /**
   * Updates the skew estimates from one request and its response. The peer may have read its clocks at any moment in
   * between, so half the round-trip time is the margin of error.
   */
  compare(theirs: ClockReading, ours: ClockReading, roundTripMs: number): void {
    const errorMs = roundTripMs / 2;
    this.wallMs = beyond(theirs.wall - (ours.wall - errorMs), errorMs);
    const comparison = { ours: ours.now - errorMs, theirs: theirs.now, errorMs, startedAt: theirs.startedAt };
    if (this.first?.startedAt !== theirs.startedAt) {
      this.first = comparison;
      this.drift = 0;
      return;
    }
    const elapsed = comparison.ours - this.first.ours;
    if (elapsed < baselineMs) return;
    const difference = comparison.theirs - this.first.theirs - elapsed;
    this.drift = beyond(difference, errorMs + this.first.errorMs) / elapsed;
  }
}

/** The part of a difference that exceeds the measurement error. */
function beyond(difference: number, error: number): number {
  return Math.sign(difference) * Math.max(0, Math.abs(difference) - error);
}
