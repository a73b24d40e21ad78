import { expect, it, onTestFinished } from 'vitest';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '../../src/index.js';
import { addressOf, quick } from '../node/support/cluster.js';
import { Counter } from '../node/support/counter.js';

/** `headers.get('traceparent')` is null without that header. Such a trace failed in the main loop, and stopped the node. */
it.each([
  [{ trace: null }, ''],
  [{ trace: null, requestId: null }, ''],
  [{ trace: ['t'] }, 't'],
  [{ trace: 5 }, '5'],
  [{ requestId: 5 }, ' 5'],
])('a command with %j is applied', async (options, field) => {
  const storage = memoryStorage();
  const transport = memoryTransport({ network: new MemoryNetwork(), port: addressOf('a').port });
  const node = new RaftNode({
    ...quick,
    nodeId: 'a',
    peers: [addressOf('a')],
    stateMachine: new Counter(),
    storage,
    transport,
  });
  onTestFinished(() => node.stop());
  await node.start();
  const { index, value } = await node.apply({ add: 1 }, options);
  expect(value).toBe(1);
  await node.stop();
  const traces = [];
  for await (const entry of RaftNode.readStoredLog(storage, { from: index })) traces.push(entry.trace);
  expect(traces).toEqual([field]);
});
