// Bundled, then run with a transport type, a storage type and a free port: one node that commits one write.
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';

async function main([transport, type, port]: string[]): Promise<void> {
  // Only a project with every package has gRPC, and the packages for metrics and traces.
  const isObserved = transport === 'grpc';
  const consensus = {
    node_id: 'a',
    cluster_id: 'bundled',
    bind_addr: '127.0.0.1',
    bind_port: Number(port),
    peers: [{ id: 'a', address: '127.0.0.1', port: Number(port) }],
    transport: { type: transport },
    storage: { type, path: `data-${port}` },
    admin_api: { enabled: false },
    observability: { metrics: { enabled: isObserved }, tracing: { enabled: isObserved } },
  };
  const node = await createNode({ consensus }, { stateMachine: new KvStateMachine(), logTo: process.stderr });
  await node.start();
  await node.apply({ type: 'set', key: 'k', value: 1 });
  await node.stop();
  process.stdout.write('committed\n');
}

void main(process.argv.slice(2));
