/** The counters at one time. */
export interface Sample {
  readonly at: number;
  readonly applied: number;
  readonly failed: number;
}

const errorWindowMs = 60_000;
const sampleEveryMs = 1_000;

/** Derives rates from counters sampled once a second, so that the hot path only increments. */
export class Rates {
  private samples: Sample[];

  /** `options.statsPeriodMs` is the window of a rate. */
  constructor(
    first: Sample,
    private readonly options: { readonly statsPeriodMs: number },
  ) {
    this.samples = [first];
  }

  poll(now: Sample): void {
    if (now.at - this.samples.at(-1)!.at < sampleEveryMs) return;
    this.samples.push(now);
    const keptFromMs = now.at - Math.max(errorWindowMs, this.options.statsPeriodMs);
    const oldest = this.samples.findLastIndex(({ at }) => at <= keptFromMs);
    if (oldest > 0) this.samples = this.samples.slice(oldest);
  }

  /** Commands applied per second. */
  perSecond(now: Sample): number {
    const since = this.since(now.at - this.options.statsPeriodMs);
    return (1_000 * (now.applied - since.applied)) / Math.max(now.at - since.at, sampleEveryMs);
  }

  /** The fraction of the last minute's commands that failed; 0 if there were none. */
  errorShare(now: Sample): number {
    const since = this.since(now.at - errorWindowMs);
    return now.applied === since.applied ? 0 : (now.failed - since.failed) / (now.applied - since.applied);
  }

  /** The newest sample that is at least as old as `at`, or the oldest there is. */
  private since(at: number): Sample {
    return this.samples.findLast((sample) => sample.at <= at) ?? this.samples[0]!;
  }
}
