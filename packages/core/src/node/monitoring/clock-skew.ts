/** Both clocks of a node at one moment. */
export interface ClockReading {
  /** Monotonic milliseconds. Their origin is another one in every run of a process. */
  readonly now: number;
  /** Wall-clock milliseconds. */
  readonly wall: number;
  /** Wall-clock milliseconds at which this run began: tells one run from another. */
  readonly startedAt: number;
}

interface Comparison {
  readonly ours: number;
  readonly theirs: number;
  /** By how much `theirs` may be off, either way. */
  readonly errorMs: number;
  readonly startedAt: number;
}

/** Two readings further apart than this say something about speed. */
const baselineMs = 30_000;

/** How the clocks of another node compare with this one's. */
export class ClockSkew {
  /** By how many milliseconds its wall clock is ahead, at least: what the network may have taken does not count. */
  wallMs = 0;
  /** By which share its monotonic clock runs faster, at least; 0 until it has been watched for half a minute. */
  drift = 0;
  private first: Comparison | null = null;

  /** Its answer took `roundTripMs`, and may have been given at any moment of that. */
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

/** The part of a difference that an error of measurement does not explain. */
function beyond(difference: number, error: number): number {
  return Math.sign(difference) * Math.max(0, Math.abs(difference) - error);
}
