import { expect, it, vi } from 'vitest';
import { memoryTransport } from '../../src/index.js';
import { clock } from '../node/support/clock.js';
import { addressOf, quick, TestCluster, until } from '../node/support/cluster.js';

it('a command that a former leader rejects goes to the present one without a pause', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const transport = memoryTransport({ network: cluster.network, port: addressOf('c').port });
  const [a, , c] = await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { transport })]);
  await (await cluster.leader()).transferLeadership('a');
  await c.apply({ add: 1 });

  const { send } = transport;
  const held: Parameters<typeof send>[] = [];
  const holding = vi.spyOn(transport, 'send').mockImplementation((to, message) => {
    if (message.type === 'proposeRequest') held.push([to, message]);
    else send(to, message);
  });
  const applied = c.apply({ add: 1 });
  await until(() => held.length > 0);
  holding.mockRestore();
  await a.transferLeadership('b');
  await c.read('total');

  const rejectedAt = clock.now();
  send(...held[0]!);
  expect(await applied).toMatchObject({ value: 2 });
  expect(clock.now() - rejectedAt).toBeLessThan(quick.heartbeatIntervalMs!);
});
