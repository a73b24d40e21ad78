import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { instrument } from '@raft/observability';

const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
const { metrics, stop } = instrument(node);
await node.start();
await new KvClient<string>(node).set('greeting', 'hello');

const { body } = await metrics(); // the Prometheus text format
console.log(body.split('\n').find((line) => line.startsWith('raft_operations_total')));
stop();
await node.stop();
