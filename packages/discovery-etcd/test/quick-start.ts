import { memoryStorage, RaftNode } from '@raft/core';
import { etcdDiscovery } from '@raft/discovery-etcd';
import { KvClient, KvStateMachine } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';

const endpoints = [process.env.ETCD_URL ?? 'http://127.0.0.1:2379'];

const nodes = ['node-1', 'node-2', 'node-3'].map((nodeId) => {
  return new RaftNode({
    nodeId,
    discovery: etcdDiscovery({ endpoints, prefix: '/raft/orders/' }),
    bootstrapExpect: 3,
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: tcpTransport({ host: '127.0.0.1', port: 0 }),
  });
});
await Promise.all(nodes.map((node) => node.start()));

await new KvClient<string>(nodes[0]!).set('greeting', 'hello');
console.log((await new KvClient<string>(nodes[2]!).get('greeting'))?.value); // hello
await Promise.all(nodes.map((node) => node.stop()));
