/** Far more than are on their way at a time: a round for reads begins when the one before it is answered. */
const remembered = 1_024;

/** When the latest heartbeat rounds began. An answer to one that is forgotten extends no lease. */
export class RoundStarts {
  private readonly starts = new Float64Array(remembered);
  private newest = 0;

  /** Rounds are numbered one by one. */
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
