import { mebibytes, whole } from '../lib/numbers.mjs';
import { defaultStack, settled, startCluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'The default stack with 1 and 10 million keys of 32 B values: memory, the time of a snapshot, and of a restart after `kill -9`. Needs some 12 GiB, and ten minutes or more on a slow machine.';

const bytes = 32;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, conditions, keys, quick, log }) {
  const rows = [];
  for (const count of keys ?? (quick ? [1_000, 10_000] : [1_000_000, 10_000_000])) {
    for (const { suffix, root } of checkouts) {
      const name = `${whole(count)} keys${suffix}`;
      log(name);
      const flags = ['--expose-gc', '--max-old-space-size=16384'];
      const cluster = await startCluster({ ...defaultStack, ...conditions, root, folder, flags });
      try {
        rows.push({ subject: name, keys: count, ...(await measure(cluster, count)) });
        log(JSON.stringify(rows.at(-1)));
      } finally {
        await cluster.stop();
      }
    }
  }
  const table = {
    title: 'The memory of the leader after a garbage collection, its snapshot, and the restart of a follower from one',
    head: ['state', 'resident MiB', 'live MiB', 'live B/key', 'snapshot ms', 'µs/key', 'restart ms', 'µs/key'],
    rows: rows.map(({ subject, keys: count, residentBytes, liveBytes, snapshotMs, restartMs }) => [
      subject,
      ...[residentBytes, liveBytes].map(mebibytes),
      whole(liveBytes / count),
      ...[snapshotMs, restartMs].flatMap((ms) => [whole(ms), ((1_000 * ms) / count).toFixed(2)]),
    ]),
  };
  return { data: { rows }, tables: [table] };
}

/** @param {() => Promise<unknown>} work */
async function millisecondsOf(work) {
  const from = performance.now();
  await work();
  return performance.now() - from;
}

/**
 * @param {import('../subjects/cluster.mjs').MeasuredCluster} cluster
 * @param {number} count of keys
 */
async function measure(cluster, count) {
  const leader = async () => cluster.member(await cluster.leader());
  const empty = await (await leader()).call('memory');
  await (await leader()).call('fill', { from: 0, to: count - 1, bytes });
  await settled(cluster);
  // Waits for automatic snapshots. The last key then makes the measured one necessary.
  for (const id of cluster.ids) await cluster.member(id).call('snapshot');
  const leading = await leader();
  await leading.call('fill', { from: count - 1, to: count, bytes });
  const snapshotMs = await millisecondsOf(() => leading.call('snapshot'));
  const { residentBytes, liveBytes } = await leading.call('memory');
  const follower = cluster.ids.find((id) => cluster.member(id) !== leading) ?? '';
  await cluster.kill(follower);
  const restartMs = await millisecondsOf(async () => {
    await cluster.start(follower);
    await settled(cluster);
  });
  return { residentBytes, liveBytes: liveBytes - empty.liveBytes, snapshotMs, restartMs };
}
