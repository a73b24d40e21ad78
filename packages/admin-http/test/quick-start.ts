import { adminClient, adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';

const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();
const server = adminServer(node, { host: '127.0.0.1', port: 0 });
await server.start(); // serves /status, /why, /dashboard, … under server.url

const client = adminClient({ url: server.url });
await client.apply({ type: 'set', payload: { key: 'greeting', value: 'hello' } });
const { leaderId } = await client.leader();
console.log(leaderId, (await client.read({ type: 'count', prefix: '' })).value); // node-1 1
await server.stop();
await node.stop();
