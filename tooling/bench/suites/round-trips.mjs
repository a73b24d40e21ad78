import { defaultStack, startCluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'How many round trips between members a write and a linearizable read take, on the leader and on a follower.';

/** Long enough to hide the time of the processor and the disk. */
const networkMs = 200;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, rounds }) {
  const results = [];
  for (const { root, suffix } of checkouts) {
    const cluster = await startCluster({ ...defaultStack, root, folder, networkMs });
    try {
      const leader = await cluster.leader();
      const [follower = ''] = cluster.ids.filter((id) => id !== leader);
      for (const [role, id] of Object.entries({ leader, follower })) {
        const write = await fastest(rounds, () => cluster.member(id).call('setKey'));
        const read = await fastest(rounds, () => cluster.member(id).call('getKey'));
        results.push({ on: role + suffix, write: write / networkMs, read: read / networkMs });
      }
    } finally {
      await cluster.stop();
    }
  }
  const rows = results.map(({ on, write, read }) => [on, write.toFixed(1), read.toFixed(1)]);
  return {
    data: { results },
    tables: [{ title: 'Round trips with three voters', head: ['on', 'write', 'read'], rows }],
  };
}

/** The shortest time of a call, since noise only adds to it. @param {number} rounds @param {() => Promise<unknown>} call */
async function fastest(rounds, call) {
  let least = Number.POSITIVE_INFINITY;
  for (let round = 0; round <= rounds; round++) {
    const startedAt = performance.now();
    await call();
    least = Math.min(least, performance.now() - startedAt);
  }
  return least;
}
