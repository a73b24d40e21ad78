/** The tables of the manual's page on performance, and the README's rows, by suite. */
import { median } from '../lib/statistics.mjs';
import { find, findRow, fixed, integer, latencies, rateOver, rounded, twoDigits } from './cells.mjs';
import { overload } from './overload.mjs';

/**
 * @typedef {import('./pages.mjs').Figures} Figures
 * @typedef {{ rows: import('../lib/compare.mjs').Row[] }} Rates
 * @typedef {Rates & { recordRows: Rates['rows'] }} Peers
 * @typedef {Record<'kills' | 'transfers', Record<string, import('../lib/distribution.mjs').Distribution>>} Failovers
 * @typedef {{ operation: string, on: string, isConcurrent: boolean }} CallKind
 * @typedef {CallKind & { networkMs: number, limitMs: number, p50Ms: Record<string, number> }} Call
 * @typedef {{ subject: string, networkMs: number, limitMs: number, timesMs: number[] }} CatchUp
 * @typedef {{ calls: Call[], catchUps: CatchUp[] }} Distances
 * @typedef {{ results: { name: string, size: number, operation: string, usual: number[], tenfold: number[] }[] }} Growth
 * @typedef {{ rows: { subject: string, clients: number, jobsPerSecond: number, delayMs: { p50: number } }[] }} Jobs
 * @typedef {Rates & Record<'messages' | 'roundTrips', import('../cluster/message-counts.mjs').PerCall>} Size
 */

const etcd = 'etcd through the Go client';
const remoteClient = 'joinCluster through @raft/client';
const tunedHashicorp = 'hashicorp/raft, tuned';
const ourStack = 'grpc + sqlite';
const threeMembers = '@raft, three members';
const durableBullMq = 'BullMQ, Redis with appendfsync always';

/** @type {Figures} */
const failover = {
  options: { rounds: '2' },
  head: '| event | median ms | worst of 10, ms |\n|---|--:|--:|',
  rows(/** @type {Failovers} */ { kills, transfers }) {
    const events = {
      'The leader transfers leadership, as it does at `stop()`': transfers['grpc, on a follower'],
      "The leader's process is killed": kills.grpc,
      'The same, with 64 writers on a follower': kills['grpc, 64 writers'],
      "The process of etcd's leader is killed": kills.etcd,
      "The same, with 64 writers on a follower's HTTP gateway": kills['etcd, 64 writers'],
    };
    return Object.entries(events).map(([label, pauses]) => [label, integer(pauses?.median), integer(pauses?.max)]);
  },
  readme: {
    "Writes resume after the leader's process is killed": (/** @type {Failovers} */ { kills }) => [
      `${twoDigits(kills.grpc && kills.grpc.median / 1_000)} s`,
      `etcd: ${twoDigits(kills.etcd && kills.etcd.median / 1_000)} s. If the machine or network fails, we need 1 to 2 s too.`,
    ],
  },
};

/** @type {Figures} */
const lone = {
  options: { rounds: '3', seconds: '1' },
  head: '| subject | p50 ms | p99 ms | CPU ms per write |\n|---|--:|--:|--:|',
  rows(/** @type {Rates} */ { rows }) {
    const subjects = {
      '`joinCluster`': 'joinCluster',
      '`joinCluster`, from another process through `@raft/client`': remoteClient,
      'a minimal baseline in Node, without Raft': 'Node without Raft',
      'etcd, through its Go client': etcd,
      'hashicorp/raft, tuned': tunedHashicorp,
    };
    return Object.entries(subjects).map(([label, subject]) => {
      const row = findRow(rows, { subject });
      return [label, ...latencies(row), rounded(row.median.cpuMicrosPerOperation / 1_000)];
    });
  },
};

/** The name of this subject includes its version. @param {string} subject */
const isEtcd = (subject) => subject.startsWith('etcd ');

/** @param {Call[]} calls @param {CallKind} kind @param {number} networkMs */
function callCells(calls, kind, networkMs) {
  const { limitMs, p50Ms } = find(calls, { networkMs, ...kind });
  const etcdMs = Object.entries(p50Ms).find(([subject]) => isEtcd(subject))?.[1];
  return [integer(limitMs), rounded(p50Ms[ourStack]), rounded(etcdMs)];
}

/** @param {CatchUp[]} catchUps @param {number} networkMs */
function catchUpCells(catchUps, networkMs) {
  const ours = find(catchUps, { networkMs, subject: ourStack });
  const theirs = find(
    catchUps.filter(({ subject }) => isEtcd(subject)),
    { networkMs },
  );
  return [ours.limitMs, median(ours.timesMs), median(theirs.timesMs)].map(integer);
}

const callKinds = {
  'a read on the leader': { operation: 'read', on: 'leader', isConcurrent: false },
  'concurrent reads on the leader': { operation: 'read', on: 'leader', isConcurrent: true },
  'concurrent reads on a follower': { operation: 'read', on: 'follower', isConcurrent: true },
  'a write on the leader': { operation: 'write', on: 'leader', isConcurrent: false },
  'concurrent writes on the leader': { operation: 'write', on: 'leader', isConcurrent: true },
  'a write on a follower': { operation: 'write', on: 'follower', isConcurrent: false },
  'concurrent writes on a follower': { operation: 'write', on: 'follower', isConcurrent: true },
};

/** @type {Figures} */
const roundTrips = {
  options: { rounds: '3', seconds: '4' },
  head: '| | lower bound at 2 ms | ours | etcd | lower bound at 30 ms | ours | etcd |\n|---|--:|--:|--:|--:|--:|--:|',
  rows: (/** @type {Distances} */ { calls, catchUps }) => [
    ...Object.entries(callKinds).map(([label, kind]) => [
      label,
      ...callCells(calls, kind, 2),
      ...callCells(calls, kind, 30),
    ]),
    ['a restarted follower catches up on 3,000 writes', ...catchUpCells(catchUps, 2), ...catchUpCells(catchUps, 30)],
  ],
  readme: {
    'Concurrent reads on the leader, with 30 ms between members': (/** @type {Distances} */ { calls }) => {
      const [limit, ours, theirs] = callCells(calls, callKinds['concurrent reads on the leader'], 30);
      return [`${ours} ms`, `etcd: ${theirs} ms. One round trip takes ${limit} ms.`];
    },
  },
};

/** @param {import('./cells.mjs').Row} row */
const leaderMiB = (row) => integer(row.median.firstResidentBytes / 2 ** 20);

const peerClients = [1, 64, 1_024];

/** @param {Peers} data @param {number} records @param {number} clients */
function definitionRow({ recordRows }, records, clients) {
  const rowOf = (/** @type {string} */ kind) =>
    findRow(recordRows, { subject: `${kind}, ${integer(records)} records`, clients });
  const row = rowOf('definition');
  return { row, overMap: rateOver(row, rowOf('map').subject, 2) };
}

/** @type {Figures} */
const peers = {
  options: { rounds: '3', seconds: '1' },
  head: "| subject | clients | writes/s | p50 ms | p99 ms | × tuned hashicorp/raft | leader's resident MiB | × the map |\n|---|--:|--:|--:|--:|--:|--:|--:|",
  rows(/** @type {Peers} */ data) {
    const subjects = {
      '`joinCluster`': 'joinCluster',
      '`joinCluster` on a follower': 'joinCluster on a follower',
      'TCP, SQLite, counter': 'tcp + sqlite + counter',
      'hashicorp/raft at its defaults': 'hashicorp/raft',
    };
    /** @param {string} label @param {import('./cells.mjs').Row} row @param {string} overMap */
    const cells = (label, row, overMap) => [
      row.clients === 1 ? label : '',
      integer(row.clients),
      integer(row.median.operationsPerSecond),
      ...latencies(row),
      rateOver(row, tunedHashicorp),
      leaderMiB(row),
      overMap,
    ];
    const definitions = [10_000, 1_000_000].flatMap((records) =>
      peerClients.map((clients) => {
        const { row, overMap } = definitionRow(data, records, clients);
        return cells(`a definition with ${integer(records)} records`, row, overMap);
      }),
    );
    const others = Object.entries(subjects).flatMap(([label, subject]) =>
      peerClients.map((clients) => cells(label, findRow(data.rows, { subject, clients }), '')),
    );
    return [...definitions, ...others];
  },
  readme: {
    'Commands by 64 callers in a member, on a state machine of 1,000,000 records': (/** @type {Peers} */ data) => {
      const { row, overMap } = definitionRow(data, 1_000_000, 64);
      return [
        `${twoDigits(row.median.operationsPerSecond)}/s`,
        `${overMap} times the rate of our map, and ${rateOver(row, tunedHashicorp)} times that of tuned hashicorp/raft`,
      ];
    },
  },
};

/** @param {number} clients */
const remotePuts =
  (clients) =>
  (/** @type {Rates} */ { rows }) => {
    const row = findRow(rows, { subject: remoteClient, operation: 'put', clients });
    return [`${twoDigits(row.median.operationsPerSecond)}/s`, `${rateOver(row, etcd)} times the rate of etcd`];
  };

const mapOperations = /** @type {const} */ (['put', 'get']);
const mapClients = [1, 64, 256];

/** @type {Figures} */
const remote = {
  options: { rounds: '3', seconds: '1' },
  head: "| operation | clients | through `@raft/client`, ops/s | p50 ms | p99 ms | × etcd | leader's resident MiB | etcd's |\n|---|--:|--:|--:|--:|--:|--:|--:|",
  rows: (/** @type {Rates} */ { rows }) =>
    mapOperations.flatMap((operation) =>
      mapClients.map((clients) => {
        const row = findRow(rows, { subject: remoteClient, operation, clients });
        const rate = integer(row.median.operationsPerSecond);
        const memory = [row, findRow(rows, { subject: etcd, operation, clients })].map(leaderMiB);
        const label = clients === 1 ? operation : '';
        return [label, integer(clients), rate, ...latencies(row), rateOver(row, etcd), ...memory];
      }),
    ),
  readme: { 'Puts by 64 clients': remotePuts(64), 'Puts by 1 client': remotePuts(1) },
};

/** @type {Figures} */
const etcdApi = {
  options: { rounds: '3', seconds: '1' },
  head: '| operation | × etcd, 1 client | 64 clients | 256 clients |\n|---|--:|--:|--:|',
  rows(/** @type {Rates} */ { rows }) {
    const subject = 'joinCluster through the Go client';
    return mapOperations.map((operation) => [
      operation,
      ...mapClients.map((clients) => rateOver(findRow(rows, { subject, operation, clients }), etcd)),
    ]);
  },
};

/** @type {Figures} */
const voters = {
  options: { rounds: '5', seconds: '2' },
  head: '| voters | 3 | 5 | 9 |\n|---|--:|--:|--:|',
  rows(/** @type {{ sizes: Size[] }} */ { sizes }) {
    const puts = (/** @type {Size} */ { rows }, subject = remoteClient) => findRow(rows, { subject, clients: 64 });
    /** @type {Record<string, (size: Size) => string>} */
    const cells = {
      'puts/s': (size) => integer(puts(size).median.operationsPerSecond),
      '× etcd': (size) => rateOver(puts(size), etcd),
      'CPU µs per put': (size) => integer(puts(size).median.cpuMicrosPerOperation),
      'the same for etcd': (size) => integer(puts(size, etcd).median.cpuMicrosPerOperation),
      'messages of a write on the leader': ({ messages }) => integer(messages.leaderWrite),
      'messages of a write on a follower': ({ messages }) => integer(messages.followerWrite),
      'messages of a read on the leader': ({ messages }) => integer(messages.leaderRead),
      'messages of a read on a follower': ({ messages }) => integer(messages.followerRead),
      'round trips of a write on the leader': ({ roundTrips }) => integer(roundTrips.leaderWrite),
      'round trips of a write on a follower': ({ roundTrips }) => integer(roundTrips.followerWrite),
      'round trips of a read on the leader': ({ roundTrips }) => integer(roundTrips.leaderRead),
      'round trips of a read on a follower': ({ roundTrips }) => integer(roundTrips.followerRead),
    };
    return Object.entries(cells).map(([label, cell]) => [label, ...sizes.map(cell)]);
  },
};

/** @type {Figures} */
const growth = {
  options: {},
  head: '| number of | usual | cost of | CPU time | bytes | entries | syncs |\n|---|--:|---|--:|--:|--:|--:|',
  rows: (/** @type {Growth} */ { results }) =>
    results.map(({ name, size, operation, usual, tenfold }) => [
      name,
      integer(size),
      operation,
      ...tenfold.map((cost, kind) => fixed(cost / (usual[kind] ?? Number.NaN))),
    ]),
};

/** @type {Figures} */
const jobs = {
  options: { rounds: '3', seconds: '2' },
  head: '| queue | jobs/s, 1 client | 64 clients | delay p50 ms, 1 client | 64 clients |\n|---|--:|--:|--:|--:|',
  rows(/** @type {Jobs} */ { rows }) {
    const subjects = {
      'one member': '@raft, one member',
      'three members': threeMembers,
      'BullMQ, Redis at its defaults, which can lose jobs': 'BullMQ, Redis at its defaults (not durable)',
      'BullMQ, Redis with `appendfsync always`': durableBullMq,
      'pg-boss': 'pg-boss, PostgreSQL',
      'a command that pushes a job, one member': 'a command and its job, one member',
      'the same, three members': 'a command and its job, three members',
      'a transaction that sends a job with pg-boss': 'a transaction and its job, PostgreSQL',
    };
    return Object.entries(subjects).map(([label, subject]) => {
      const loads = [1, 64].map((clients) => find(rows, { subject, clients }));
      return [
        label,
        ...loads.map(({ jobsPerSecond }) => integer(jobsPerSecond)),
        ...loads.map(({ delayMs }) => rounded(delayMs.p50)),
      ];
    });
  },
  readme: {
    'Jobs with 64 clients': (/** @type {Jobs} */ { rows }) => {
      const ours = find(rows, { subject: threeMembers, clients: 64 }).jobsPerSecond;
      const theirs = find(rows, { subject: durableBullMq, clients: 64 }).jobsPerSecond;
      return [
        `${twoDigits(ours)}/s`,
        `${fixed(ours / theirs)} times the rate of BullMQ on one Redis that syncs every write`,
      ];
    },
  },
};

/** @type {Figures} */
const interfaces = {
  options: { rounds: '4', seconds: '2' },
  head: '| operation | CPU µs | beside | its CPU µs | × CPU | × time |\n|---|--:|---|--:|--:|--:|',
  rows: (/** @type {{ results: import('../suites/interfaces.mjs').Measured[] }} */ { results }) =>
    results.map(({ label, beside, floor, builds: [own] }) => [
      label,
      twoDigits(own.cpuMicros),
      beside,
      twoDigits(floor.cpuMicros),
      fixed(own.cpuMicros / floor.cpuMicros),
      fixed(own.micros / floor.micros),
    ]),
};

export const performanceTables = {
  failover,
  lone,
  'round-trips': roundTrips,
  peers,
  remote,
  'etcd-api': etcdApi,
  overload,
  voters,
  growth,
  jobs,
  interfaces,
};
