import cron from 'node-cron';
import { expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { nodeCronCoordinator } from '../../src/index.ts';

it('node-cron runs each tick of a distributed task on one of three instances', async () => {
  await using cluster = await KvCluster.start(undefined, { clock: undefined });
  const runs = [];
  const skips = [];
  const tasks = cluster.ids.map((id) => {
    const options = { name: 'report', distributed: true, runCoordinator: nodeCronCoordinator(cluster.kv(id)) };
    const task = cron.schedule('* * * * * *', ({ date }) => runs.push(+date), options);
    task.on('execution:skipped', ({ reason }) => skips.push(reason));
    return task;
  });
  await vi.waitUntil(() => runs.length >= 2 && skips.length >= 4, { timeout: 30_000 });
  await Promise.all(tasks.map((task) => task.destroy()));
  expect(runs).toEqual([...new Set(runs)]);
  expect(new Set(skips)).toEqual(new Set(['not-elected']));
  const late = nodeCronCoordinator(cluster.kv('a'));
  expect(await late.shouldRun(`report:${new Date(runs[0]).toISOString()}`, 1)).toBe(false);
});
