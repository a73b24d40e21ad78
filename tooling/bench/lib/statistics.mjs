/**
 * The middle value; between the two middle ones when there is an even number. NaN without values.
 * @param {readonly number[]} values
 */
export function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : (upper + (sorted[middle - 1] ?? Number.NaN)) / 2;
}

/**
 * The least value that `share` of the values do not exceed. NaN without values.
 * @param {readonly number[]} values
 * @param {number} share
 */
export function quantile(values, share) {
  return values.toSorted((a, b) => a - b)[Math.ceil(share * values.length) - 1] ?? Number.NaN;
}

/**
 * The time and the CPU time of one operation over all windows. A median would leave out what happens seldom, such as
 * a digest or a snapshot.
 * @param {readonly import('./measure.mjs').Sample[]} samples
 */
export function meansOf(samples) {
  /** @param {(sample: import('./measure.mjs').Sample) => number} of */
  const sum = (of) => samples.reduce((total, sample) => total + of(sample), 0);
  const operations = sum((sample) => sample.operations);
  return {
    operations,
    failures: sum((sample) => sample.failures),
    cpuMicros: sum((sample) => sample.operations * sample.cpuMicrosPerOperation) / operations,
    micros: sum((sample) => (1e6 * sample.operations) / sample.operationsPerSecond) / operations,
  };
}
