import { memoryStorage, RaftNode } from '@raft/core';
import { k8sDiscovery } from '@raft/discovery-k8s';
import { KvClient, KvStateMachine } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';

const { POD_NAME = 'orders-0', POD_IP = '127.0.0.1', PORT = '7000', REPLICAS = '3' } = process.env;

export const node = new RaftNode({
  nodeId: POD_NAME,
  discovery: k8sDiscovery({ serviceName: 'orders' }),
  bootstrapExpect: Number(REPLICAS),
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: tcpTransport({ host: POD_IP, port: Number(PORT) }),
});
await node.start();

const kv = new KvClient<string>(node);
await kv.set('greeting', 'hello', { timeoutMs: 120_000 }); // waits for the other pods
console.log((await kv.get('greeting'))?.value); // hello
