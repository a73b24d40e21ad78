import { memoryStorage, RaftNode } from '@raft/core';
import { consulDiscovery } from '@raft/discovery-consul';
import { KvClient, KvStateMachine } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';

const url = process.env.CONSUL_URL ?? 'http://127.0.0.1:8500';

const nodes = ['node-1', 'node-2', 'node-3'].map((nodeId) => {
  return new RaftNode({
    nodeId,
    discovery: consulDiscovery({ url, serviceName: 'orders' }),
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
