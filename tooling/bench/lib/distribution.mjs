import { short } from './numbers.mjs';
import { median, quantile } from './statistics.mjs';

/**
 * @typedef {{ count: number, min: number, median: number, p90: number, max: number }} Distribution
 */

/** @param {readonly number[]} values @returns {Distribution} */
export function distributionOf(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (/** @type {number} */ share) => quantile(sorted, share);
  return { count: sorted.length, min: sorted[0] ?? Number.NaN, median: median(sorted), p90: at(0.9), max: at(1) };
}

/**
 * A row for each, in whatever unit `title` names.
 * @param {string} title
 * @param {Record<string, Distribution>} distributions
 * @returns {import('../report/table.mjs').Table}
 */
export function distributionTable(title, distributions) {
  return {
    title,
    head: ['', 'count', 'min', 'median', 'p90', 'max'],
    rows: Object.entries(distributions).map(([name, { count, min, median: middle, p90, max }]) => [
      name,
      ...[count, min, middle, p90, max].map(short),
    ]),
  };
}
