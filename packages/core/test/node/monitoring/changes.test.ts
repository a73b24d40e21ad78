import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';
import { follow } from './changes-setup.js';

const shown = ({ seen }) => seen.map(({ type, command }) => command?.add ?? type);

it('changes() yields the commands that took effect, from any index on any node, until the node stops', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const node = await cluster.follower();
  const { index, term } = await node.apply({ add: 1 });
  const [past, live, future] = [follow(node, { from: 0 }), follow(node), follow(node, { from: 1_000 })];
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
