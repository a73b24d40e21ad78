import { expect, it } from 'vitest';
import { after, until } from '../support/clock.js';
import { placeOf, TestCluster } from '../support/cluster.js';
import { follow } from './changes-setup.js';

it('changes() reports when a snapshot has replaced the history: compacted, received, or restored at a start', async () => {
  await using cluster = await TestCluster.start(['a'], { trailingLogs: 0 });
  const node = cluster.node('a');
  await node.apply({ add: 1 });
  const { index } = await node.snapshot();
  await node.apply({ add: 2 });
  const joining = follow(await cluster.start('b', { peers: [] }), { from: 1 });
  await node.addNode(...placeOf('b'));
  await until(() => joining.seen.length === 2);
  const compacted = follow(node, { from: 1 });
  await after(100);
  await node.stop();
  const restarted = follow(await cluster.start('a', { trailingLogs: 100 }), { from: 1 });
  await after(2_000);
  for (const { seen } of [joining, compacted, restarted]) {
    expect(seen).toMatchObject([{ type: 'snapshot', index }, { command: { add: 2 } }]);
  }
});

it('a reader that falls behind the retained outcomes is notified of the gap, and misses no later change', async () => {
  await using cluster = await TestCluster.start(['a'], { snapshotThreshold: 1_000_000 });
  const node = cluster.node('a');
  for (let n = 0; n < 17; n++) await node.applyMany(Array(4_000).fill({ add: 1 }));
  const last = node.stats().lastApplied;
  const changes = node.changes({ from: 1 });
  expect((await changes.next()).value).toEqual({ type: 'snapshot', index: last - 65_536 });
  expect((await changes.next()).value).toMatchObject({ type: 'command', index: last - 65_535 });
});
