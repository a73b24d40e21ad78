/** The tables of the manual's page on workloads, by suite. */
import { find, findRow, fixed, integer, rateOver, rounded, twoDigits } from './cells.mjs';

/**
 * @typedef {import('./pages.mjs').Figures} Figures
 * @typedef {{ results: ({ name: string, seconds: number } & import('../lib/distribution.mjs').Distribution)[] }} Pauses
 * @typedef {{ results: { way: string, perSecond: number, entriesPerCommit: number | null, slowestMs: number }[] }} HotKey
 * @typedef {{ rows: { keys: number, liveBytes: number, residentBytes: number }[] }} LargeState
 * @typedef {Record<string, number>} Database the figures of one size
 */

/** @type {Figures} */
const pauses = {
  options: { seconds: '2' },
  head: '| bulk work | lasts, s | p50 ms | p90 ms | slowest, ms |\n|---|--:|--:|--:|--:|',
  rows(/** @type {Pauses} */ { results }) {
    const chores = {
      none: 'nothing',
      '`deleteAll` of 300,000 keys': 'deleteAll',
      'a backup of 300,000 keys': 'a backup',
      '`removeAll` of 20,000 jobs': 'removeAll of 20000 jobs',
      '`retryAll` of 20,000 jobs': 'retryAll of 20000 jobs',
      'a snapshot of 300,000 keys, on all members at once': 'a snapshot on all members',
      'an import of 300,000 keys': 'an import',
      '100,000 keys that expire together': 'the expiry of 100000 keys',
    };
    return Object.entries(chores).map(([label, name]) => {
      const { seconds, median, p90, max } = find(results, { name });
      return [label, name === 'nothing' ? '' : rounded(seconds), ...[median, p90, max].map(rounded)];
    });
  },
};

/** @type {Figures} */
const stores = {
  options: { rounds: '3', seconds: '1' },
  head: '| store | 1 client | 64 clients |\n|---|--:|--:|',
  rows(/** @type {import('./performance-tables.mjs').Rates} */ { rows }) {
    const storages = { LevelDB: 'level', RocksDB: 'rocksdb', LMDB: 'lmdb', PostgreSQL: 'postgres' };
    return Object.entries(storages).map(([label, storage]) => {
      const loads = [1, 64].map((clients) => findRow(rows, { subject: `grpc + ${storage} + kv`, clients }));
      return [label, ...loads.map((row) => rateOver(row, 'grpc + sqlite + kv', 2))];
    });
  },
};

/** @type {Figures} */
const hotKey = {
  options: { rounds: '3', seconds: '1' },
  head: '| way | commits/s | log entries per commit | slowest call, ms |\n|---|--:|--:|--:|',
  rows(/** @type {HotKey} */ { results }) {
    const ways = {
      '`transact`': 'transact',
      '`withLock`': 'withLock',
      'the STM of `etcd3`, on three members of etcd': 'stm',
    };
    return Object.entries(ways).map(([label, way]) => {
      const { perSecond, entriesPerCommit, slowestMs } = find(results, { way });
      return [label, integer(perSecond), way === 'stm' ? '' : fixed(entriesPerCommit, 2), integer(slowestMs)];
    });
  },
};

/** @type {Figures} */
const largeState = {
  options: { keys: '1000000', nodes: '2' },
  head: '| keys | heap, MiB | resident MiB |\n|--:|--:|--:|',
  rows: (/** @type {LargeState} */ { rows }) =>
    rows.map(({ keys, liveBytes, residentBytes }) => [keys, liveBytes / 2 ** 20, residentBytes / 2 ** 20].map(integer)),
};

/** @param {string} entries their size @returns {(size: Database) => string} */
const restartReads = (entries) => (size) =>
  ['a stop', 'kill -9']
    .map((end) => `${rounded(size[`a restart reads, MB: entries of ${entries}, after ${end}`])} MB`)
    .join('; ');

/** @type {Record<string, (size: Database) => string>} */
const databaseCells = {
  'A periodic snapshot after one write: written': (size) => `${twoDigits(size['a snapshot writes, MB'])} MB`,
  'A restart with entries of 50 B: read after a stop; after `kill -9`': restartReads('50 B'),
  'The same with entries of 1 kB': restartReads('1 kB'),
  'Peak resident memory of any member': (size) => {
    const peaks = Object.entries(size).filter(([name]) => name.startsWith('peak resident MB'));
    return `${integer(Math.max(...peaks.map(([, megabytes]) => megabytes)))} MB`;
  },
  '64 clients, relative to a `Map` in memory: rate; CPU time of a write': (size) =>
    `${fixed(size['that rate, relative to a Map'], 2)}; ${fixed(size['CPU time of a write, relative to a Map'], 2)}`,
  'A member joins under writes: transfers; failed writes': (size) => {
    const failed = `${integer(size['a join: failed writes'])} of ${integer(size['a join: writes meanwhile'])}`;
    return `${integer(size['a join: transfers'])}; ${failed}`;
  },
  "Size of Raft's store after a backup is restored": (size) => `${integer(size['its store, MB'])} MB`,
};

/** @type {Figures} */
const database = {
  options: { rounds: '5', seconds: '2' },
  head: '| size of the database | 100 MB | 1 GB |\n|---|--:|--:|',
  rows: (/** @type {{ rows: Database[] }} */ { rows }) =>
    Object.entries(databaseCells).map(([label, cell]) => [label, ...rows.map(cell)]),
};

export const moreTables = { pauses, stores, 'hot-key': hotKey, 'large-state': largeState, database };
