import { memoryStorage, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';

const ports = (process.env.PORTS ?? '7001,7002,7003').split(',').map(Number);
const peers = ports.map((port, i) => ({ id: `node-${i + 1}`, address: '127.0.0.1', port }));

const nodes = peers.map(({ id, address, port }) => {
  const transport = tcpTransport({ host: address, port });
  return new RaftNode({ nodeId: id, peers, stateMachine: new KvStateMachine(), storage: memoryStorage(), transport });
});
await Promise.all(nodes.map((node) => node.start()));

await new KvClient<string>(nodes[0]!).set('greeting', 'hello');
console.log((await new KvClient<string>(nodes[2]!).get('greeting'))?.value); // hello
await Promise.all(nodes.map((node) => node.stop()));
