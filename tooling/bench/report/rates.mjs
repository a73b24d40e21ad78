import { mebibytes, milliseconds, short, whole } from '../lib/numbers.mjs';

/** @typedef {import('../lib/compare.mjs').Row} Row */

/** Ratios are to the first subject. @param {readonly Row[]} rows @returns {import('./table.mjs').Table} */
export function rateTable(rows) {
  const first = rows[0]?.subject ?? '';
  /** @type {(name: keyof import('../lib/compare.mjs').Ratios) => (row: Row) => string} */
  const ratio = (name) => (row) => row.against[first]?.[name].toFixed(2) ?? '';
  /** @type {[string, (row: Row) => string][]} */
  const columns = [
    ['subject', ({ subject }) => subject],
    ['operation', ({ operation }) => operation],
    ['clients', ({ clients }) => whole(clients)],
    ['bytes', ({ bytes }) => whole(bytes)],
    ['ops/s', ({ median }) => whole(median.operationsPerSecond)],
    ['×', ratio('operationsPerSecond')],
    ['p50 ms', ({ median }) => milliseconds(median.p50Micros)],
    ['×', ratio('p50Micros')],
    ['p99 ms', ({ median }) => milliseconds(median.p99Micros)],
    ['×', ratio('p99Micros')],
    ['p99.9 ms', ({ median }) => milliseconds(median.p999Micros)],
    ['CPU µs/op', ({ median }) => short(median.cpuMicrosPerOperation)],
    ['×', ratio('cpuMicrosPerOperation')],
    ['MiB', ({ median }) => mebibytes(median.residentBytes)],
    ['leader', ({ median }) => mebibytes(median.firstResidentBytes)],
    ['failed', ({ median }) => whole(median.failures)],
  ];
  return {
    title: `Medians of ${rows[0]?.rounds} alternating windows; × is the median ratio to the ${first} beside it`,
    head: columns.map(([name]) => name),
    rows: rows.map((row) => columns.map(([, cell]) => cell(row))),
  };
}
