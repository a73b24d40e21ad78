/** The clocks of a machine, which survive the crashes of its process. */
export class MachineClock {
  private origin: number;
  private since = 0;
  private currentRate = 1;
  private wallOffset = 1_750_000_000_000;

  constructor(origin: number) {
    this.origin = origin;
  }

  get rate(): number {
    return this.currentRate;
  }

  now(worldNow: number): number {
    return Math.round((this.origin + (worldNow - this.since) * this.currentRate) * 1024) / 1024;
  }

  wallNow(worldNow: number): number {
    return Math.round(this.wallOffset + worldNow);
  }

  /** Changes the clock's rate; 0 stops it. */
  setRate(rate: number, worldNow: number): void {
    this.origin += (worldNow - this.since) * this.currentRate;
    this.since = worldNow;
    this.currentRate = rate;
  }

  /** Moves the monotonic clock on, as after a suspended machine. */
  skip(ms: number): void {
    this.origin += ms;
  }

  jumpWall(ms: number): void {
    this.wallOffset += ms;
  }
}
