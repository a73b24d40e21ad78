import { expect, it, vi } from 'vitest';
import { memoryTransport } from '../../src/index.js';
import { after, clock } from '../node/support/clock.js';
import { addressOf, quick, TestCluster } from '../node/support/cluster.js';

it('commands that wait for a slow transfer of leadership are retried at a steady rate', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const transport = memoryTransport({ network: cluster.network, port: addressOf('a').port });
  const [a] = await Promise.all([cluster.start('a', { transport }), cluster.start('b'), cluster.start('c')]);
  await (await cluster.leader()).transferLeadership('a');
  await a.apply({ add: 1 });

  const { send } = transport;
  vi.spyOn(transport, 'send').mockImplementation((to, message) => {
    if (message.type !== 'timeoutNowRequest') send(to, message);
  });
  const transfer = a.transferLeadership('b').catch(() => {});
  await after(1);
  const applied = Promise.all([a.apply({ add: 1 }), a.apply({ add: 1 }, { urgent: true })]);
  const heartbeats = 8;
  const timers = vi.spyOn(clock, 'setTimer');
  await after(heartbeats * quick.heartbeatIntervalMs!);
  const timersSet = timers.mock.calls.length;
  timers.mockRestore();

  expect(timersSet).toBeLessThan(20 * heartbeats);
  await Promise.all([transfer, applied]);
  expect(await a.read('total')).toMatchObject({ value: 3 });
});
