import { expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { after, clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

class SlowCounter extends Counter {
  async apply(entry) {
    await after(5);
    return super.apply(entry);
  }
}

const totalAtStart = (node, machine) => new Promise((resolve) => node.onLeadership(async () => resolve(machine.total)));

it.each([Counter, SlowCounter])('after a restart, a leader task sees all earlier writes (%o)', async (Machine) => {
  await using cluster = await TestCluster.start(['a'], { checkReplay: false });
  await cluster.node('a').applyMany(Array(200).fill({ add: 1 }));
  await cluster.node('a').stop({ graceful: false });
  const stateMachine = new Machine();
  const node = cluster.make('a', { stateMachine });
  const total = totalAtStart(node, stateMachine);
  await node.start();
  expect(await total).toBe(200);
});

it("after a failover, a leader task waits for the new leader's backlog", async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const machines = { b: new SlowCounter(), c: new SlowCounter() };
  await Promise.all(cluster.ids.map((id) => cluster.start(id, id === 'a' ? {} : { stateMachine: machines[id] })));
  await cluster.node('a').transferLeadership('a');
  await cluster.node('a').applyMany(Array(400).fill({ add: 1 }));
  const total = Promise.race(['b', 'c'].map((id) => totalAtStart(cluster.node(id), machines[id])));
  await cluster.node('a').stop({ graceful: false });
  expect(await total).toBe(400);
});

it('without a backlog, a leader task starts without waiting for a tick', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  await cluster.node('a').transferLeadership('a');
  await cluster.node('b').apply({ add: 1 });
  let startedAt;
  cluster.node('b').onLeadership(async () => {
    startedAt = clock.now();
  });
  await cluster.node('a').transferLeadership('b');
  const transferredAt = clock.now();
  await until(() => startedAt !== undefined);
  expect(startedAt - transferredAt).toBeLessThan(5);
});

it('a long wait of the leader tasks is logged once', async () => {
  await using cluster = await TestCluster.start(['a'], { checkReplay: false });
  await cluster.node('a').applyMany(Array(2_000).fill({ add: 1 }));
  await cluster.node('a').stop({ graceful: false });
  const lines = [];
  const stateMachine = new SlowCounter();
  const node = await cluster.start('a', { stateMachine, logger: recordingLogger(lines) });
  await totalAtStart(node, stateMachine);
  expect(lines.filter(({ message }) => message.startsWith('leader tasks wait'))).toHaveLength(1);
});
