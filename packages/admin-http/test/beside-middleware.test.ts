import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { requireLeader } from '@raft/middleware';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { steadyClock } from '../../../tooling/vitest/steady-clock.ts';
import { adminServer } from '../src/index.js';

async function redirectBy({ hasAdminUrl, hasAdminServer, hasAppUrl }) {
  const network = new MemoryNetwork();
  const clock = steadyClock();
  const peers = (await freePorts(2)).map((port, n) => ({ id: `n${n}`, address: 'memory', port }));
  const nodes = [];
  for (const { id, port } of peers) {
    const node = new RaftNode({
      nodeId: id,
      clock,
      peers,
      adminUrl: hasAdminUrl ? `http://localhost:${port}/consensus` : undefined,
      appUrl: hasAppUrl ? `http://app.test:${port}/` : undefined,
      stateMachine: { apply() {}, query() {}, async *snapshot() {}, async restore() {} },
      storage: memoryStorage(),
      transport: memoryTransport({ network, port }),
    });
    const server = adminServer(node, { port });
    if (hasAdminServer) await server.start();
    onTestFinished(() => server.stop().then(() => node.stop({ graceful: false })));
    nodes.push(node);
  }
  await Promise.all(nodes.map((node) => node.start().then(() => node.barrier())));
  const follower = nodes.find(({ isLeader }) => !isLeader);
  await vi.waitUntil(() => follower.clusterInfo().nodes.every(({ version }) => version !== null), 10_000);
  const response = await requireLeader(follower, { mode: 'redirect' })(new Request('http://here/total?a=1'));
  const { port } = peers.find(({ id }) => id === follower.leader);
  return response.headers.get('location')?.replace(port, 'PORT') ?? (await response.json()).detail;
}

it.each([
  [{ hasAppUrl: true, hasAdminUrl: true, hasAdminServer: true }, 'http://app.test:PORT/total?a=1'],
  [{ hasAdminUrl: true }, 'http://localhost:PORT/total?a=1'],
  [{ hasAdminUrl: true, hasAdminServer: true }, 'Set the option appUrl'],
  [{}, 'Set the option appUrl'],
])('a redirect with %j gives: %s', async (setup, expected) => {
  expect(await redirectBy(setup)).toContain(expected);
});
