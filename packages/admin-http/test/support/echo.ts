import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { onTestFinished } from 'vitest';
import { adminClient, adminServer } from '../../src/index.js';

/** A node that returns each command and query. */
export async function echo(options = {}, nodeOptions = {}) {
  const shown = (value) => (value instanceof Uint8Array ? { bytes: [...value] } : value);
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: { apply: ({ command }) => shown(command), query: shown, async *snapshot() {}, async restore() {} },
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    ...nodeOptions,
  });
  await node.start();
  const server = adminServer(node, { port: 0, ...options });
  await server.start();
  onTestFinished(() => server.stop({ timeoutMs: 0 }).then(() => node.stop()));
  const post = async (path, body) => {
    const response = await fetch(server.url + path, { method: 'POST', body });
    return { status: response.status, ...(await response.json()) };
  };
  const raw = (bytes) => {
    const socket = connect(Number(new URL(server.url).port), '127.0.0.1', () => socket.write(bytes));
    return text(socket);
  };
  return { node, server, post, raw, client: adminClient({ url: server.url }) };
}
