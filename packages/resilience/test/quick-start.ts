import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { retrying } from '@raft/resilience';

const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();

// Retries only after an error which says that nothing was written, for ten seconds at most.
const kv = new KvClient<string>(node);
await retrying(({ signal }) => kv.set('greeting', 'hello', { signal }), { maxRetries: 10, timeoutMs: 10_000 });
console.log((await kv.get('greeting'))?.value); // hello
await node.stop();
