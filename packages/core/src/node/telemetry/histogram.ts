/** Buckets for each doubling of the value: a percentile is off by at most five percent. */
const perDoubling = 8;
/** The smallest duration that the histogram distinguishes, in milliseconds. Shorter ones go into the first bucket. */
const smallest = 0.001;
/** The number of buckets. Thirty doublings cover durations from a microsecond to about 18 minutes. */
const buckets = 30 * perDoubling;

/** The values of one period. */
class Period {
  readonly counts = new Uint32Array(buckets);
  count = 0;
  sum = 0;
}

/** A histogram of the last one to two periods, with logarithmic buckets and constant memory. */
export class Histogram {
  private current = new Period();
  private previous = new Period();

  /** Records `count` values of `ms` each. */
  record(ms: number, count = 1): void {
    const bucket = Math.ceil(Math.log2(Math.max(ms, smallest) / smallest) * perDoubling);
    const { current } = this;
    current.counts[Math.min(bucket, buckets - 1)]! += count;
    current.count += count;
    current.sum += ms * count;
  }

  /** Starts a new period, and drops the oldest. */
  rotate(): void {
    this.previous = this.current;
    this.current = new Period();
  }

  /** The mean; 0 without values. */
  get mean(): number {
    const count = this.current.count + this.previous.count;
    return count === 0 ? 0 : (this.current.sum + this.previous.sum) / count;
  }

  /** The value at `quantile`, from 0 to 1; 0 without values. */
  percentile(quantile: number): number {
    const { current, previous } = this;
    const wanted = Math.max(1, Math.ceil((current.count + previous.count) * quantile));
    let seen = 0;
    for (let bucket = 0; bucket < buckets; bucket++) {
      seen += current.counts[bucket]! + previous.counts[bucket]!;
      if (seen >= wanted) return smallest * 2 ** ((bucket - 0.5) / perDoubling);
    }
    return 0;
  }
}
