import { mebibytes, milliseconds, short, whole } from '../lib/numbers.mjs';

/** @param {readonly import('../lib/comparison.mjs').Allocation[]} allocations @returns {import('./table.mjs').Table} */
export function allocationTable(allocations) {
  return {
    title: "Bytes of the JavaScript heap that the leader's process allocates per operation",
    head: ['subject', 'clients', 'B/op'],
    rows: allocations.map(({ subject, clients, bytesPerOperation }) => [
      subject,
      whole(clients),
      whole(bytesPerOperation),
    ]),
  };
}

/**
 * Ratios are to the first subject.
 * @param {readonly import('../lib/compare.mjs').Row[]} rows
 * @returns {import('./table.mjs').Table}
 */
export function rateTable(rows) {
  const first = rows[0]?.subject ?? '';
  return {
    title: `Medians of ${rows[0]?.rounds} alternating windows; × is the median ratio to the ${first} beside it`,
    head: [
      'subject',
      'clients',
      'bytes',
      'ops/s',
      '×',
      'p50 ms',
      'p99 ms',
      '×',
      'p99.9 ms',
      'CPU µs/op',
      '×',
      'MiB',
      'leader',
    ],
    rows: rows.map(({ subject, clients, bytes, median, against }) => {
      const ratio = against[first];
      return [
        subject,
        whole(clients),
        whole(bytes),
        whole(median.operationsPerSecond),
        ratio === undefined ? '' : ratio.operationsPerSecond.toFixed(2),
        milliseconds(median.p50Micros),
        milliseconds(median.p99Micros),
        ratio === undefined ? '' : ratio.p99Micros.toFixed(2),
        milliseconds(median.p999Micros),
        short(median.cpuMicrosPerOperation),
        ratio === undefined ? '' : ratio.cpuMicrosPerOperation.toFixed(2),
        mebibytes(median.residentBytes),
        mebibytes(median.firstResidentBytes),
      ];
    }),
  };
}

/**
 * Operations per second over the number of clients; a chart for each size of a command.
 * @param {readonly import('../lib/compare.mjs').Row[]} rows
 * @param {string} suite
 * @returns {import('./chart.mjs').Chart[]}
 */
export function rateCharts(rows, suite) {
  const clients = [...new Set(rows.map((row) => row.clients))];
  const sizes = [...new Set(rows.map((row) => row.load.bytes))];
  if (clients.length === 1) return [];
  return sizes.map((bytes) => {
    const some = rows.filter((row) => row.load.bytes === bytes);
    const rateOf = (/** @type {string} */ subject, /** @type {number} */ count) =>
      some.find((row) => row.subject === subject && row.clients === count)?.median.operationsPerSecond ?? Number.NaN;
    return {
      name: sizes.length === 1 ? suite : `${suite}-${bytes}`,
      title: `Operations per second${sizes.length === 1 ? '' : `, commands of ${bytes} B`}`,
      xLabel: 'clients',
      yLabel: 'operations/s',
      logarithmic: true,
      x: clients.map(whole),
      series: [...new Set(some.map(({ subject }) => subject))].map((subject) => ({
        name: subject,
        values: clients.map((count) => rateOf(subject, count)),
      })),
    };
  });
}

/**
 * Bytes per second over the size of a command, with the most clients: what bounds large commands.
 * @param {readonly import('../lib/compare.mjs').Row[]} rows
 * @param {string} suite
 * @returns {import('./chart.mjs').Chart[]}
 */
export function sizeCharts(rows, suite) {
  const sizes = [...new Set(rows.map((row) => row.load.bytes))];
  if (sizes.length === 1) return [];
  const clients = Math.max(...rows.map((row) => row.clients));
  const some = rows.filter((row) => row.clients === clients);
  const rateOf = (/** @type {string} */ subject, /** @type {number} */ bytes) => {
    const row = some.find((one) => one.subject === subject && one.load.bytes === bytes);
    return row === undefined ? Number.NaN : (bytes * row.median.operationsPerSecond) / 2 ** 20;
  };
  return [
    {
      name: `${suite}-throughput`,
      title: `Commands in MiB per second, ${whole(clients)} clients`,
      xLabel: 'bytes of a command',
      yLabel: 'MiB/s',
      x: sizes.map(whole),
      series: [...new Set(some.map(({ subject }) => subject))].map((subject) => ({
        name: subject,
        values: sizes.map((bytes) => rateOf(subject, bytes)),
      })),
    },
  ];
}

/**
 * The figures of one of `sizeCharts`.
 * @param {import('./chart.mjs').Chart} chart
 * @returns {import('./table.mjs').Table}
 */
export function sizeTable({ title, x, series }) {
  return {
    title,
    head: ['subject', ...x.map((bytes) => `${bytes} B`)],
    rows: series.map(({ name, values }) => [name, ...values.map(short)]),
  };
}
