import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { onTestFinished } from 'vitest';
import { clock, holdTimeWhile } from '../../../../tooling/vitest/virtual-clock.ts';
import { adminApi, adminServer } from '../../src/index.js';

/** The only member of a cluster, not started yet. It runs the map, and stops with the test. */
export function newNode(stateMachine = new KvStateMachine()) {
  const node = new RaftNode({
    nodeId: 'n1',
    peers: [{ id: 'n1', address: 'memory', port: 1 }],
    stateMachine,
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    clock,
  });
  onTestFinished(() => node.stop());
  return node;
}

/** Its time stands still once it leads, so that no timeout of the node can race the test. */
export async function startNode(stateMachine?) {
  const node = newNode(stateMachine);
  await node.start();
  await node.barrier();
  onTestFinished(holdTimeWhile(() => true));
  return node;
}

/** The admin API of `node`, without a socket. */
export function apiOf(node, options = {}) {
  const api = adminApi(node, { allowUnauthenticated: true, ...options });
  onTestFinished(() => api.close());
  const send = (path, init) =>
    api.fetch(new Request(`http://localhost/consensus${path}`, init), { address: '127.0.0.1' });
  return {
    api,
    get: (path, headers = {}) => send(path, { headers }),
    post: (path, body = {}, headers = {}) => send(path, { method: 'POST', headers, body: JSON.stringify(body) }),
  };
}

export async function startApi(options = {}) {
  const node = await startNode();
  return { node, ...apiOf(node, options) };
}

export async function startServer(options = {}, stateMachine?) {
  const node = await startNode(stateMachine);
  const server = adminServer(node, { port: 0, ...options });
  onTestFinished(() => server.stop({ timeoutMs: 0 }));
  await server.start();
  return { node, server, port: Number(new URL(server.url).port) };
}

export const jsonOf = async (response) => (await response).json();
export const statusOf = async (response) => (await response).status;
