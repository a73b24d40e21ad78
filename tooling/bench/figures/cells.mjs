/** Finds figures in a suite's result, and rounds them for the manual. Each function throws if its figure is missing. */
import { whole } from '../lib/numbers.mjs';

/** @typedef {import('../lib/compare.mjs').Row} Row */

/** @param {number | null | undefined} value @returns {number} */
function measured(value) {
  if (typeof value !== 'number' || !Number.isFinite(value)) throw new Error(`a figure is ${value}`);
  return value;
}

/** @param {number | undefined} value */
export const integer = (value) => whole(measured(value));

/** @param {number | null | undefined} value @param {number} [decimals] */
export const fixed = (value, decimals = 1) => measured(value).toFixed(decimals);

/** With one decimal below 10, and none from there on. @param {number | undefined} value */
export const rounded = (value) => (measured(value) < 9.95 ? fixed(value) : integer(value));

/** @param {number | undefined} value */
export const twoDigits = (value) => Number(measured(value).toPrecision(2)).toLocaleString('en-US');

/**
 * The item that has the wanted fields.
 * @template {object} T
 * @param {readonly T[]} items
 * @param {Partial<T>} wanted
 * @returns {T}
 */
export function find(items, wanted) {
  const fields = Object.entries(wanted);
  const found = items.find((item) => fields.every(([name, value]) => Reflect.get(item, name) === value));
  if (found === undefined) throw new Error(`the run has no result for ${JSON.stringify(wanted)}`);
  return found;
}

/** Rates and times leave out the operations that failed, so they would mislead. @param {Row[]} rows @param {Partial<Row>} wanted */
export function findRow(rows, wanted) {
  const row = find(rows, wanted);
  if (row.median.failures > 0) throw new Error(`${row.median.failures} operations failed in ${JSON.stringify(wanted)}`);
  return row;
}

/** @param {Row} row */
export const latencies = ({ median }) => [rounded(median.p50Micros / 1_000), rounded(median.p99Micros / 1_000)];

/** @param {Row} row @param {string} other a subject @param {number} [decimals] */
export const rateOver = (row, other, decimals) => fixed(row.against[other]?.operationsPerSecond, decimals);
