/**
 * The performance floors, and the suite and metric that each is checked against.
 *
 * @typedef {object} Floor
 * @property {string} suite
 * @property {string} what
 * @property {(data: Figures) => number} figure NaN when it is not there, which never passes
 * @property {number} [least]
 * @property {number} [most]
 *
 * @typedef {object} Figures what the suites measure, each a part of it
 * @property {import('./lib/compare.mjs').Row[]} rows
 * @property {import('./lib/distribution.mjs').Distribution} kills
 * @property {Record<string, import('./lib/distribution.mjs').Distribution>} transfers
 * @property {number} growth
 * @property {{ overdue: number }[]} loops
 * @property {import('./suites/observing.mjs').Cost[]} costs
 *
 * @typedef {{ suite: string, what: string, figure: number, bound: string, met: boolean }} FloorResult
 */

const writes = 'tcp + sqlite';
const hashicorp = 'hashicorp/raft';
const etcd = 'etcd through etcd3';

/** @type {readonly Floor[]} */
export const floors = [
  ...atLeast('cluster', writes, 'probe', { 1: 0.6, 64: 0.5, 256: 0.5, 1024: 0.5 }),
  { ...ratio('cluster', 'p99Micros', writes, 'probe', 256), most: 3 },
  ...atLeast('core', 'core', 'probe', { 1: 4, 1024: 2 }),
  ...atLeast('reads', 'linearizable, leader', 'writes of the probe', { 1024: 2 }),
  ...atLeast('peers', writes, hashicorp, { 1: 1.5, 64: 4, 256: 3.5, 1024: 4 }),
  { ...ratio('peers', 'p50Micros', writes, hashicorp, 1), most: 0.8 },
  ...atLeast('remote', 'through @raft/client', etcd, { 1: 0.9, 64: 2.5, 256: 3 }),
  {
    suite: 'event-loop',
    what: "share of the time for which an application's timer is overdue on a slow disk, at the most",
    figure: ({ loops }) => Math.max(...loops.map(({ overdue }) => overdue)),
    most: 0.05,
  },
  {
    suite: 'sizes',
    what: 'bytes per second at 4 KiB over those at 16 KiB: 1 when bytes are the bound, 0.25 when entries are',
    figure: ({ rows }) => bytesPerSecond(rows, 4_096) / bytesPerSecond(rows, 16_384),
    least: 0.5,
  },
  {
    suite: 'failover',
    what: 'median ms from the kill of a leader to the next write, with elections after at most 2,000 ms',
    figure: ({ kills }) => kills.median,
    most: 1.3 * 2_000,
  },
  {
    suite: 'failover',
    what: 'median ms without a write during a leadership transfer, on the slowest member',
    figure: ({ transfers }) => Math.max(...Object.values(transfers).map(({ median }) => median)),
    most: 50,
  },
  { ...cost('metrics', 'high'), what: 'CPU per write with all metrics over that without, at the most', most: 1.05 },
  { ...cost('tracing off', 'low'), what: 'CPU per write with tracing off over that without, at the least', most: 1 },
  { suite: 'soak', what: 'growth of the memory of any member', figure: ({ growth }) => growth, most: 1.1 },
];

/**
 * @param {string} suite
 * @param {object} data what the suite has measured
 * @returns {FloorResult[]}
 */
export function judge(suite, data) {
  return floors
    .filter((floor) => floor.suite === suite)
    .map(({ what, figure: figureOf, least = Number.NEGATIVE_INFINITY, most = Number.POSITIVE_INFINITY }) => {
      const figure = figureOf(/** @type {Figures} */ (data));
      const bound = least === Number.NEGATIVE_INFINITY ? `at most ${most}` : `at least ${least}`;
      return { suite, what, figure, bound, met: figure >= least && figure <= most };
    });
}

/**
 * A floor for each number of clients.
 * @param {string} suite
 * @param {string} subject
 * @param {string} other
 * @param {Record<number, number>} least
 * @returns {Floor[]}
 */
function atLeast(suite, subject, other, least) {
  return Object.entries(least).map(([clients, value]) => ({
    ...ratio(suite, 'operationsPerSecond', subject, other, Number(clients)),
    least: value,
  }));
}

/**
 * @param {Figures['rows']} rows
 * @param {number} bytes of a command
 */
function bytesPerSecond(rows, bytes) {
  const row = rows.find((one) => one.subject === writes && one.bytes === bytes);
  return bytes * (row?.median.operationsPerSecond ?? Number.NaN);
}

/**
 * Under the load where it is highest.
 * @param {string} what
 * @param {'low' | 'high'} end of the interval
 */
function cost(what, end) {
  return {
    suite: 'observing',
    figure: (/** @type {Figures} */ { costs }) => {
      const ends = costs.filter((one) => one.what === what).map((one) => one[end]);
      return ends.length === 0 ? Number.NaN : Math.max(...ends);
    },
  };
}

/**
 * @param {string} suite
 * @param {keyof import('./lib/compare.mjs').Ratios} name
 * @param {string} subject
 * @param {string} other
 * @param {number} clients
 * @returns {Floor}
 */
function ratio(suite, name, subject, other, clients) {
  return {
    suite,
    what: `${name} of ${subject} over ${other}, ${clients} clients`,
    figure: ({ rows }) =>
      rows.find((row) => row.subject === subject && row.clients === clients)?.against[other]?.[name] ?? Number.NaN,
  };
}
