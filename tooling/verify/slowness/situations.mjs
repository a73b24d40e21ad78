import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Stage
 * @property {import('../../processes/cluster.mjs').Cluster<typeof import('./member.mjs').methods>} cluster
 * @property {string} leader
 * @property {string} follower the commands ask the other follower
 * @property {(...words: string[]) => Promise<unknown>} raft rejects if the command fails
 *
 * @typedef {object} Situation
 * @property {'disk' | 'link'} [staged] the part of the members that can be slowed
 * @property {boolean} [isIdle] otherwise each member writes ten times a second
 * @property {boolean} [movesLeader]
 * @property {number} [settleMs] the time until the findings are read
 * @property {0 | 2} [exitCode] of `raft health`, if the situation decides it
 * @property {RegExp} [allows] lines that may accompany the cause, or its absence
 * @property {(stage: Stage) => Promise<unknown>} begin
 * @property {(stage: Stage) => RegExp} [blames] what every finding must say. Without it, no finding may last
 */

/** The latency of writes covers up to two periods of 15 s. */
const latencyWindowMs = 32_000;

/** @param {'leader' | 'follower'} role @returns {Situation} */
const slowDisk = (role) => ({
  staged: 'disk',
  begin: (stage) => stage.cluster.member(stage[role]).call('slowDisk', 350, Number.MAX_SAFE_INTEGER),
  blames: (stage) => new RegExp(`^on ${stage[role]}, storage: a synced write takes`),
  exitCode: role === 'leader' ? 2 : 0,
});

/** @type {Record<string, Situation>} */
export const situations = {
  'leader-disk': slowDisk('leader'),
  'follower-disk': slowDisk('follower'),
  'stalling-disk': {
    staged: 'disk',
    begin: ({ cluster, leader }) => cluster.member(leader).call('slowDisk', 900, Number.MAX_SAFE_INTEGER, 4),
    blames: ({ leader }) => new RegExp(`^on ${leader}, storage: synced writes stalled`),
    exitCode: 2,
  },
  'blocked-application': {
    begin: ({ cluster, follower }) => cluster.member(follower).call('blockRepeatedly', 1_200),
    blames: ({ follower }) => new RegExp(`^on ${follower}, host: the application's event loop was blocked`),
    exitCode: 0,
  },
  // No check judges a link, so only the latency of writes tells `raft health` of this cause.
  unexplained: {
    staged: 'link',
    settleMs: latencyWindowMs,
    begin: ({ cluster }) => Promise.all(cluster.ids.map((id) => cluster.member(id).call('slowLink', 300))),
    blames: () => /^writes are slow, and no check names a cause/,
    allows: /^(FAIL: a round trip|all links)/,
    exitCode: 0,
  },
  link: {
    staged: 'link',
    begin: ({ cluster, follower }) => cluster.member(follower).call('slowLink', 250),
    blames: ({ follower }) => new RegExp(`^FAIL: a round trip between .*${follower}|lead to ${follower}`),
    allows: /^writes are slow/,
  },
  command: {
    begin: ({ cluster, leader }) => cluster.member(leader).call('slowCommands'),
    blames: () => /the command 'reprice' of the state machine 'shop'|event-loop delay of .* explains/,
  },
  query: {
    begin: ({ cluster, follower }) => cluster.member(follower).call('slowQueries'),
    blames: ({ follower }) =>
      new RegExp(`^on ${follower}, .*the query 'revenue'|event-loop delay of ${follower} \\S+ ms\\) explains`),
  },
  snapshots: {
    begin: ({ cluster, follower }) => cluster.member(follower).call('failSnapshots'),
    blames: ({ follower }) => new RegExp(`^on ${follower}, snapshots: .*cannot be serialized`),
  },
  flood: {
    begin: ({ cluster, follower }) => cluster.member(follower).call('flood'),
    blames: ({ follower }) => new RegExp(`^on ${follower}, overload: `),
    // Making that many calls can block the application.
    allows: /^on \S+, host: /,
  },
  idle: { isIdle: true, begin: async () => {} },
  deploy: {
    movesLeader: true,
    async begin({ cluster, raft }) {
      for (const id of cluster.ids) {
        await cluster.member(id).call('stop');
        await cluster.kill(id);
        await cluster.start(id);
        await cluster.member(id).call('write');
        await raft('wait', '--timeout', '1m');
      }
    },
  },
  import: {
    async begin({ cluster, raft }) {
      const file = join(cluster.places[0]?.folder ?? '', '../import.jsonl');
      const line = (/** @type {number} */ i) => `${JSON.stringify({ key: `import/${i}`, value: 'x'.repeat(200) })}\n`;
      writeFileSync(file, Array.from({ length: 100_000 }, (_, i) => line(i)).join(''));
      await raft('kv', 'import', file);
    },
  },
  'large-snapshot': {
    async begin({ cluster, leader }) {
      await cluster.member(leader).call('fill', 100);
      await Promise.all(cluster.ids.map((id) => cluster.member(id).call('snapshot')));
    },
  },
  'blocking-start': {
    begin: ({ cluster }) => Promise.all(cluster.ids.map((id) => cluster.member(id).call('block', 3_000))),
  },
  distant: {
    staged: 'link',
    begin: ({ cluster }) => Promise.all(cluster.ids.map((id) => cluster.member(id).call('slowLink', 50))),
    // The limit of `raft check network` is 100 ms at the default heartbeat interval.
    allows: /^(FAIL: a round trip|all links)/,
  },
  'one-slow-sync': {
    staged: 'disk',
    begin: ({ cluster, leader }) => cluster.member(leader).call('slowDisk', 800, 1),
  },
};
