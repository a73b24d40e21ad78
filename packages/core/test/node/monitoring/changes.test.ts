import { expect, it } from 'vitest';
import { after, until } from '../support/clock.js';
import { placeOf, TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

function follow(node, options) {
  const reader = { seen: [] };
  reader.done = (async () => {
    for await (const change of node.changes(options)) reader.seen.push(change);
  })().catch((error) => error);
  return reader;
}

const shown = ({ seen }) => seen.map(({ type, command }) => command?.add ?? type);

it('changes() yields the commands that took effect, from any index on any node, until the node stops', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const node = await cluster.follower();
  const { index, term } = await node.apply({ add: 1 });
  const past = follow(node, { from: 0 });
  const live = follow(node);
  const future = follow(node, { from: 1_000 });
  const session = { id: 's', sequence: 1 };
  await node.applyMany([{ add: -1 }, { add: 2 }]);
  await node.apply({ add: 3 }, { session });
  await node.apply({ add: 3 }, { session });
  await node.barrier();
  await after(100);
  expect([past, live, future].map(shown)).toEqual([[1, 2, 3], [2, 3], []]);
  expect(past.seen[0]).toMatchObject({ type: 'command', index, term, wallTime: expect.any(Number) });
  await node.stop();
  expect(await live.done).toMatchObject({ code: 'RAFT_STOPPED' });
});

it('changes() throws the reason of its aborted signal', async () => {
  await using cluster = await TestCluster.start(['a']);
  const stop = new AbortController();
  const reader = follow(cluster.node('a'), { signal: stop.signal });
  stop.abort('enough');
  expect(await reader.done).toBe('enough');
});

it('changes() includes version changes and wake-ups', async () => {
  let wakeTime = 500;
  const onWake = () => {
    wakeTime = undefined;
  };
  const stateMachine = Object.assign(new Counter(), { version: 2, nextWakeTime: () => wakeTime, onWake });
  await using cluster = await TestCluster.start(['a'], { stateMachine });
  const reader = follow(cluster.node('a'), { from: 1 });
  await after(2_000);
  expect(reader.seen).toMatchObject([{ type: 'version', version: 2 }, { type: 'wake' }]);
});

it('changes() reports when a snapshot has replaced the history: compacted, received, or restored at a start', {
  tags: ['variant'],
}, async () => {
  await using cluster = await TestCluster.start(['a'], { trailingLogs: 0, snapshotThreshold: 0 });
  const node = cluster.node('a');
  await node.apply({ add: 1 });
  const { index } = await node.snapshot();
  await node.apply({ add: 2 });
  const joining = follow(await cluster.start('b', { peers: [] }), { from: 1 });
  await node.addNode(...placeOf('b'));
  await until(() => joining.seen.length === 2);
  const compacted = follow(node, { from: 1 });
  await after(100);
  await node.stop({ graceful: false });
  const restarted = follow(await cluster.start('a', { trailingLogs: 100 }), { from: 1 });
  await after(2_000);
  for (const { seen } of [joining, compacted, restarted]) {
    expect(seen).toMatchObject([{ type: 'snapshot', index }, { command: { add: 2 } }]);
  }
});

it('a reader that falls behind the retained outcomes is notified of the gap, and misses no later change', {
  tags: ['variant'],
}, async () => {
  await using cluster = await TestCluster.start(['a'], { snapshotThreshold: 1_000_000 });
  const node = cluster.node('a');
  for (let n = 0; n < 17; n++) await node.applyMany(Array(4_000).fill({ add: 1 }));
  const last = node.stats().lastApplied;
  const changes = node.changes({ from: 1 });
  expect((await changes.next()).value).toEqual({ type: 'snapshot', index: last - 65_536 });
  expect((await changes.next()).value).toMatchObject({ type: 'command', index: last - 65_535 });
});
