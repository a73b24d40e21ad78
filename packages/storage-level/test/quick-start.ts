import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { levelStorage } from '@raft/storage-level';

const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: levelStorage({ path: 'data/node-1' }),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();

const kv = new KvClient<number>(node);
const runs = ((await kv.get('runs'))?.value ?? 0) + 1;
await kv.set('runs', runs);
console.log(`run ${runs}`); // run 1, and run 2 the next time
await node.stop();
