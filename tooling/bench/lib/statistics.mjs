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

/** @typedef {{ median: number, low: number, high: number }} Interval */

/**
 * The median and its 95% confidence interval (sign test, distribution-free). With fewer than six values, the interval
 * is the full range.
 * @param {readonly number[]} values
 * @returns {Interval}
 */
export function medianInterval(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const { length } = sorted;
  let cut = 0;
  // The probability of exactly `cut` values on one side of the median.
  let probability = 0.5 ** length;
  let outside = probability;
  while (2 * outside <= 0.05) {
    cut += 1;
    probability *= (length - cut + 1) / cut;
    outside += probability;
  }
  const at = Math.max(0, cut - 1);
  return { median: median(sorted), low: sorted[at] ?? Number.NaN, high: sorted[length - 1 - at] ?? Number.NaN };
}
