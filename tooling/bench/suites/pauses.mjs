import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../../processes/cluster.mjs';
import { distributionOf } from '../lib/distribution.mjs';
import { short } from '../lib/numbers.mjs';

/** For the list of suites and the report. */
export const about =
  'How long a write takes while three members of `joinCluster` take a snapshot or do other bulk work.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const [keys = context.quick ? 3_000 : 300_000] = context.keys ?? [];
  const head = ['during', 'seconds', 'median ms', 'p90 ms', 'max ms', 'median over calm'];
  const tables = [];
  const all = [];
  for (const { root, suffix } of context.checkouts) {
    const results = await measureChores(context, root, keys);
    all.push(...results.map((result) => ({ ...result, name: result.name + suffix })));
    const calm = results[0]?.median ?? Number.NaN;
    const rows = results.map(({ name, seconds, median, p90, max }) => [
      name,
      ...[seconds, median, p90, max, median / calm].map(short),
    ]);
    tables.push({ title: `100 writes a second on the leader, with ${keys} keys${suffix}`, head, rows });
  }
  return { data: { keys, results: all }, tables };
}

/** @param {import('../run.mjs').Context} context @param {string} root @param {number} keys */
async function measureChores({ folder, windowMs, quick, log }, root, keys) {
  /** @type {Cluster<import('../service/chores.mjs').Methods>} */
  const cluster = await Cluster.start(new URL('../service/chores.mjs', import.meta.url), {
    folder,
    settings: { root },
  });
  const leader = cluster.member(await cluster.leader());
  const snapshot = () => Promise.all(cluster.ids.map((id) => cluster.member(id).call('snapshot')));
  const expiring = Math.ceil(keys / 3);
  const jobs = Math.ceil(keys / 15);

  /** @param {string} name @param {() => Promise<unknown>} chore @param {() => Promise<unknown>} [prepare] */
  async function measure(name, chore, prepare = () => sleep(windowMs / 2)) {
    log(name);
    await prepare();
    await leader.call('beginWrites');
    await sleep(30);
    const startedAt = performance.now();
    await chore();
    const seconds = (performance.now() - startedAt) / 1_000;
    return { name, seconds, ...distributionOf(await leader.call('endWrites')) };
  }

  try {
    await leader.call('write', quick ? 10 : 1_500);
    const calm = await measure('nothing', () => sleep(windowMs));
    const imported = await measure('an import', () => leader.call('fill', keys));
    return [
      calm,
      imported,
      await measure('a snapshot on all members', snapshot, snapshot),
      await measure('a backup', () => leader.call('backup')),
      await measure('deleteAll', () => leader.call('deleteAll')),
      await measure(
        `the expiry of ${expiring} keys`,
        () => leader.call('expiry'),
        // All keys must be written before they expire. The time of the larger import is enough on any machine.
        () => leader.call('fillExpiring', expiring, imported.seconds * 1_000),
      ),
      await measure(
        `retryAll of ${jobs} jobs`,
        () => leader.call('retryAll'),
        () => leader.call('fillDeadLetters', jobs),
      ),
      await measure(`removeAll of ${jobs} jobs`, () => leader.call('removeAll')),
    ];
  } finally {
    await cluster.stop();
  }
}
