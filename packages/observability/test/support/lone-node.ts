import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { onTestFinished } from 'vitest';

/** The leader of a cluster of one, which is stopped after the test. */
export async function loneNode() {
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: { apply: () => null, query: () => null, async *snapshot() {}, async restore() {} },
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  });
  onTestFinished(() => node.stop());
  await node.start();
  await node.apply(null);
  return node;
}
