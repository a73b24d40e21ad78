import { expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { counter, cron, elect, leaderOf, queue, tryLock, watchLeader } from '../src/index.ts';
import { alone } from './support/calendar.ts';
import { everyMinute } from './support/helpers.ts';

it('a member that is behind gives a stale answer only to a caller that allows it', async () => {
  await using cluster = await KvCluster.start();
  const current = cluster.kv(cluster.leader);
  const [behind] = cluster.followers;
  const kv = cluster.kv(behind);
  const job = cron(kv, 'it', '@yearly', () => {});
  await job.stop();
  cluster.network.isolate(behind);
  await counter(current, 'it').add();
  await queue(current, 'it').push(1);
  await current.set('_coordination/cron/it/last', { state: 'succeeded' });
  await using held = await elect(current, 'it', { value: 'new' });
  const reads = (options) => [
    counter(kv, 'it').get(options),
    queue(kv, 'it').size(options),
    leaderOf(kv, 'it', options),
    job.lastRun(options),
  ];
  const fresh = Promise.all([
    ...reads(),
    take(watchLeader(kv, 'it'), 1),
    tryLock(kv, 'other').then((one) => one.release()),
  ]);
  expect(await Promise.all(reads({ consistency: 'local' }))).toEqual([0, 0, null, null]);
  await after(100);
  cluster.network.heal();
  const leader = { value: 'new', token: held.token };
  expect(await fresh).toEqual([1, 1, leader, { state: 'succeeded' }, [leader], undefined]);
});

/** A remote client may move to a node that is behind. A local read is then stale unless it names a minimum revision. */
it('locks, queues and cron pass minIndex with every local read, so they never read an older state', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  const node = cluster.nodes.get('a');
  const read = vi.spyOn(node, 'read');
  const held = await elect(kv, 'it');
  const leaders = watchLeader(kv, 'it');
  await take(leaders, 1);
  await using _ = cron(kv, 'it', everyMinute, () => {});
  const waiting = [elect(kv, 'it'), queue(kv, 'it').take(), take(leaders, 1)];
  await after(10);
  await Promise.all([held.release(), queue(kv, 'it').push(1), ...waiting]);
  // An old answer about the map's version only makes a lock take one entry more.
  const calls = read.mock.calls.filter(([query]) => query.read !== 'version');
  const local = calls.flatMap(([, options]) => (options?.consistency === 'local' ? [options.minIndex] : []));
  expect(local.length).toBeGreaterThan(5);
  expect(Math.min(...local)).toBeGreaterThanOrEqual(held.guard.version);
});
