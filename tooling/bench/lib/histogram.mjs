/** Values are counted in sixteenths of a microsecond, up to about two minutes. */
const unitsPerMicrosecond = 16;
/** Buckets of one width before that width doubles; so a bucket is at most 1/64 of its value wide. */
const halfRow = 64;
const rowBits = Math.log2(2 * halfRow);

/** A log-linear histogram of durations: constant memory, and no allocation per value. */
export class Histogram {
  #counts = new Uint32Array((32 - rowBits + 2) * halfRow);
  #total = 0;

  get count() {
    return this.#total;
  }

  /** @param {number} microseconds */
  record(microseconds) {
    const bucket = bucketOf(Math.min(microseconds * unitsPerMicrosecond, 0x7fffffff) | 0);
    this.#counts[bucket] = (this.#counts[bucket] ?? 0) + 1;
    this.#total += 1;
  }

  /**
   * The duration in microseconds that `share` (0 to 1) of the values do not exceed; 0 without values.
   * @param {number} share
   */
  percentile(share) {
    const wanted = Math.max(1, Math.ceil(share * this.#total));
    let seen = 0;
    for (const [bucket, count] of this.#counts.entries()) {
      seen += count;
      if (count > 0 && seen >= wanted) return middleOf(bucket) / unitsPerMicrosecond;
    }
    return 0;
  }
}

/** @param {number} units */
function bucketOf(units) {
  const doublings = Math.max(0, 32 - rowBits - Math.clz32(units));
  return doublings * halfRow + (units >> doublings);
}

/** @param {number} bucket */
function middleOf(bucket) {
  const doublings = Math.max(0, Math.floor(bucket / halfRow) - 1);
  const width = 2 ** doublings;
  return (bucket - doublings * halfRow) * width + (width - 1) / 2;
}
