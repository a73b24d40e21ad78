/**
 * How many rounds keep their start time. Far fewer ever wait for a quorum, because `ReadQueue` limits the rounds that
 * reads start.
 */
const remembered = 1_024;

/** Start times of the latest heartbeat rounds. A response to an older round extends no lease. */
export class RoundStarts {
  private readonly starts = new Float64Array(remembered);
  private newest = 0;

  /** Records the start time of a round. Round numbers must be consecutive, since they index a ring buffer. */
  begin(round: number, now: number): void {
    this.newest = round;
    this.starts[round % remembered] = now;
  }

  of(round: number): number | undefined {
    return round > Math.max(0, this.newest - remembered) && round <= this.newest
      ? this.starts[round % remembered]
      : undefined;
  }
}
