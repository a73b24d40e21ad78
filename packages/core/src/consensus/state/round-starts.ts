/** Far more rounds than are ever in flight: a round for reads starts only when the previous one is confirmed. */
const remembered = 1_024;

/** Start times of the latest heartbeat rounds. A response to an older round extends no lease. */
export class RoundStarts {
  private readonly starts = new Float64Array(remembered);
  private newest = 0;

  /** Rounds are numbered consecutively. */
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
