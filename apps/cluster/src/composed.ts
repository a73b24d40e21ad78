/** One of three nodes, composed by hand: `node dist/composed.js 1|2|3`. Each part is one statement to change. */
import { adminServer } from '@raft/admin-http';
import { RaftNode } from '@raft/core';
import { consulDiscovery } from '@raft/discovery-consul';
import { KvStateMachine } from '@raft/kv';
import { instrument } from '@raft/observability';
import { levelStorage } from '@raft/storage-level';
import { tcpTransport } from '@raft/transport-tcp';
import { folderDiscovery } from './folder-discovery.js';

const number = Number(process.argv[2]);
if (![1, 2, 3].includes(number)) throw new Error('usage: node dist/composed.js 1|2|3');
const { BASE_PORT = '8000', DATA_DIR = 'data/composed', CONSUL_URL } = process.env;
const nodeId = `node-${number}`;
const host = '127.0.0.1';
const port = Number(BASE_PORT) + number;

// Or grpcTransport.
const transport = tcpTransport({ host, port: port + 100 });
// Or sqliteStorage, lmdbStorage, postgresStorage.
const storage = levelStorage({ path: `${DATA_DIR}/${nodeId}` });
// Or dnsDiscovery, etcdDiscovery, k8sDiscovery.
const discovery = CONSUL_URL
  ? consulDiscovery({ url: CONSUL_URL, serviceName: 'composed' })
  : folderDiscovery(`${DATA_DIR}/registry`);
// Or a StateMachine of your own.
const stateMachine = new KvStateMachine();

const node = new RaftNode({ nodeId, bootstrapExpect: 3, transport, storage, discovery, stateMachine });
const observability = instrument(node);
const admin = adminServer(node, { host, port: port + 200, metrics: observability.metrics });

await node.start();
await admin.start();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void node.stop());
// npm repeats a Ctrl-C at once. Only a later one kills.
process.once('SIGINT', () => setTimeout(() => process.removeAllListeners('SIGINT'), 1_000).unref());
process.stdout.write(`${nodeId} serves ${admin.url}\n`);

// Throws if the node fails, so the process prints the reason and exits with code 1.
await node.closed;
await admin.stop();
observability.stop();
