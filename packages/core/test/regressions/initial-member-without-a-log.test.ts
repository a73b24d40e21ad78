import { expect, it } from 'vitest';
import { memoryTransport } from '../../src/index.js';
import { addressOf, TestCluster } from '../node/support/cluster.js';

it('an initial member that missed the result of the bootstrap learns it from a restarted peer, without the proposer', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const transport = memoryTransport({ network: cluster.network, port: addressOf('c').port });
  const send = transport.send.bind(transport);
  const start = transport.start.bind(transport);
  let hasAccepted = false;
  transport.send = (to, message) => {
    hasAccepted ||= to === 'a' && message.type === 'formation' && message.state === 'accepted';
    send(to, message);
  };
  transport.start = (context) =>
    start({ ...context, onMessage: (...args) => hasAccepted || context.onMessage(...args) });
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { transport })]);
  await (await cluster.leader()).apply({ add: 1 });
  await Promise.all(cluster.ids.map((id) => cluster.node(id).stop({ graceful: false })));

  await Promise.all([cluster.start('b'), cluster.start('c')]);
  expect((await (await cluster.leader()).apply({ add: 1 })).value).toBe(2);
});
