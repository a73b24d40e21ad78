import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { etcdServer } from '@raft/etcd-api';
import { KvClient, KvStateMachine } from '@raft/kv';
import { Etcd3 } from 'etcd3';

const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
const server = etcdServer(node, { port: 0 }); // 2379 by default
await Promise.all([node.start(), server.start()]);

const kv = new KvClient(node);
const etcd = new Etcd3({ hosts: server.url }); // or any other client of etcd
await kv.set('config/web', { limit: 100 });
await etcd.put('config/batch').value('{"limit":200}');
console.log(await etcd.get('config/web').string(), (await kv.get('config/batch'))?.value); // {"limit":100} { limit: 200 }

etcd.close();
await server.stop();
await node.stop();
