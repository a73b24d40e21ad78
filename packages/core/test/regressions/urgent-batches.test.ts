import { expect, it, vi } from 'vitest';
import { memoryTransport } from '../../src/index.js';
import { after, clock } from '../node/support/clock.js';
import { addressOf, TestCluster } from '../node/support/cluster.js';
import { DistantCluster, defaultTiming } from '../node/support/distant-cluster.js';

const maxMemoryBytes = 64 * 2 ** 20;

it.each([
  { used: 0.91, urgent: true, outcome: 'applied', isSplit: false },
  { used: 0.97, urgent: true, outcome: 'applied', isSplit: true },
  { used: 0.97, urgent: false, outcome: 'RAFT_OVERLOADED', isSplit: false },
  { used: 1.01, urgent: true, outcome: 'RAFT_OVERLOADED', isSplit: true },
])('1,000 forwarded commands (urgent: $urgent) at $used of the memory limit: $outcome', async (row) => {
  await using cluster = new TestCluster(['a', 'b'], { maxMemoryBytes });
  const transport = memoryTransport({ network: cluster.network, port: addressOf('a').port });
  const [, follower] = await Promise.all([cluster.start('a', { transport }), cluster.start('b')]);
  await (await cluster.leader()).transferLeadership('a');
  await follower.apply({ add: 0 });
  const send = vi.spyOn(transport, 'send');

  async function forwardAt(used: number) {
    Object.defineProperty(transport, 'queuedBytes', { value: used * maxMemoryBytes, configurable: true });
    await after(2_000);
    send.mockClear();
    const apply = () => follower.apply({ add: 1, pad: 'x'.repeat(70) }, { urgent: row.urgent });
    const settled = await Promise.allSettled(Array.from({ length: 1_000 }, apply));
    return {
      outcomes: [...new Set(settled.map(({ reason }) => reason?.code ?? 'applied'))],
      isSplit: send.mock.calls.filter(([, { type }]) => type === 'proposeResponse').length > 2,
    };
  }
  expect(await forwardAt(row.used)).toEqual({ outcomes: [row.outcome], isSplit: row.isSplit });
  expect(await forwardAt(0)).toEqual({ outcomes: ['applied'], isSplit: false });
  expect((await follower.read('total')).value).toBe(row.outcome === 'applied' ? 2_000 : 1_000);
});

it('after each short overload of the leader, urgent batches are soon large again', async () => {
  await using cluster = new DistantCluster(['a', 'b'], { ...defaultTiming, maxMemoryBytes });
  await cluster.startAll();
  const follower = await cluster.follower();
  const transport = cluster.transportOf.get((await cluster.leader()).nodeId);
  cluster.roundTripMs = 100;
  for (let overload = 0; overload < 2; overload++) {
    transport.queuedBytes = 0.97 * maxMemoryBytes;
    await after(2_000);
    const start = clock.now();
    const apply = () => follower.apply({ add: 1, pad: 'x'.repeat(700) }, { urgent: true });
    const applied = Promise.all(Array.from({ length: 400 }, apply));
    await after(100);
    transport.queuedBytes = 0;
    await applied;
    expect(clock.now() - start).toBeGreaterThan(300);
    expect(clock.now() - start).toBeLessThan(800);
  }
});
