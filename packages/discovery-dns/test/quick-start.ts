import { memoryStorage, RaftNode } from '@raft/core';
import { dnsDiscovery } from '@raft/discovery-dns';
import { KvClient, KvStateMachine } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';

const servers = [process.env.DNS_SERVER ?? '127.0.0.1:53'];
const ports = (process.env.PORTS ?? '7001,7002,7003').split(',').map(Number);

const nodes = ports.map((port, i) => {
  return new RaftNode({
    nodeId: `node-${i + 1}`,
    discovery: dnsDiscovery({ name: '_raft._tcp.raft.test', servers }),
    bootstrapExpect: 3,
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: tcpTransport({ host: '127.0.0.1', port }),
  });
});
await Promise.all(nodes.map((node) => node.start()));

await new KvClient<string>(nodes[0]!).set('greeting', 'hello');
console.log((await new KvClient<string>(nodes[2]!).get('greeting'))?.value); // hello
await Promise.all(nodes.map((node) => node.stop()));
