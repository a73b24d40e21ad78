import { join } from 'node:path';
import { distributionOf, distributionTable } from '../lib/distribution.mjs';
import { whole } from '../lib/numbers.mjs';
import { Cluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'How long a member takes to recover after `kill -9` when its log has a million small entries and no snapshot.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, quick, log }) {
  const wanted = quick ? 5_000 : 1_000_000;
  const root = checkouts[0]?.root ?? '';
  const cluster = await Cluster.start({ name: 'cluster', root, folder: join(folder, 'cluster') });
  try {
    const entries = await fill(cluster, wanted);
    log(`${entries} entries`);
    /** @type {number[]} */
    const started = [];
    /** @type {number[]} */
    const applied = [];
    for (let time = 0; time < (quick ? 1 : 5); time++) {
      const leader = await cluster.leader();
      const [id = ''] = cluster.ids.filter((one) => one !== leader);
      await cluster.kill(id);
      const from = performance.now();
      await cluster.restart(id);
      started.push(performance.now() - from);
      await cluster.settled();
      applied.push(performance.now() - from);
    }
    const times = { 'takes part': distributionOf(started), 'has applied everything': distributionOf(applied) };
    const title = `Milliseconds from the start of a process, after kill -9, with ${whole(entries)} entries of 16 B to apply`;
    return { data: { entries, times }, tables: [distributionTable(title, times)] };
  } finally {
    await cluster.stop();
  }
}

/**
 * Small commands, so that they stay below the size at which a snapshot is due.
 * @param {Cluster} cluster
 * @param {number} wanted
 */
async function fill(cluster, wanted) {
  const leader = cluster.subject();
  for (;;) {
    const entries = await cluster.member(await cluster.leader()).call('applied');
    if (entries >= wanted) return entries;
    await leader.load({ clients: 1_024, bytes: 16, durationMs: 250 });
  }
}
