import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { quickStartTest } from '../../../tooling/vitest/readme.js';
import { bank } from './quick-start.js';

async function useBank() {
  await using node = new RaftNode({
    ...bank.create(),
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  });
  await node.start();
  await bank.client(node).apply('book', 500n);
  console.log((await bank.client(node).read('balance')).value);
}

quickStartTest(new URL('..', import.meta.url), useBank, [500n]);
