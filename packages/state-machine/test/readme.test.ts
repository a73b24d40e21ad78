import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { importQuickStart, quickStartTest } from '../../../tooling/vitest/readme.js';

async function useBank(folder: URL) {
  const { bank } = await importQuickStart(folder);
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

quickStartTest(new URL('..', import.meta.url), [500n], useBank);
