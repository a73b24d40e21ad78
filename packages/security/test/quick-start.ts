import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { encryptedStorage } from '@raft/security';
import { sqliteStorage } from '@raft/storage-sqlite';

const key = process.env.RAFT_ENCRYPTION_KEY ?? '';
const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: encryptedStorage(sqliteStorage({ path: 'data/node-1.db' }), { key }),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();

const kv = new KvClient<string>(node);
await kv.set('greeting', 'hello'); // encrypted before it reaches the disk
console.log((await kv.get('greeting'))?.value); // hello
await node.stop();
