import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readOnlyRouting, toExpress } from '@raft/middleware';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { blocksIn } from './pages.ts';

const express = createRequire(join(root, 'packages/middleware/'))('express');
const { code } = blocksIn('ts').find(
  ({ path, code }) => path === 'docs/reference/middleware.md' && code.includes('shutDown'),
);

/** The handler that the manual's recipe installs for SIGTERM. */
function shutDownOf(cluster, server) {
  const handlers = {};
  const process = { on: (signal, handler) => Object.assign(handlers, { [signal]: handler }), once() {} };
  new Function('cluster', 'server', 'sleep', 'process', code.replace(/^import .*/gm, ''))(
    cluster,
    server,
    sleep,
    process,
  );
  return handlers.SIGTERM;
}

it("a leader that shuts down in the manual's order leaves no forwarded write in doubt", async () => {
  const ids = ['a', 'b', 'c'];
  const ports = await freePorts(6);
  const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`);
  const services = await Promise.all(
    ids.map(async (id, i) => {
      const url = `http://127.0.0.1:${ports[3 + i]}`;
      const cluster = await joinCluster({ id, peers, dir: newFolder(), config: { app_url: url } });
      const app = express().use(toExpress(readOnlyRouting(cluster, { mode: 'forward' })), express.text());
      app.post('/', async ({ body }, response) => {
        await cluster.kv.set(body, id);
        response.send(id);
      });
      const server = app.listen(ports[3 + i], '127.0.0.1');
      onTestFinished(() => {
        server.close().closeAllConnections();
        return cluster.stop({ graceful: false });
      });
      await once(server, 'listening');
      return { url, cluster, server };
    }),
  );
  await expect.poll(() => services.filter(({ cluster }) => cluster.isLeader)).toHaveLength(1);
  const leader = services.find(({ cluster }) => cluster.isLeader);
  const followers = services.filter((one) => one !== leader);
  const { nodeId } = leader.cluster;

  const writers = [];
  const problems = [];
  let next = 0;
  let isRunning = true;
  const clients = [...followers, ...followers].map(async ({ url }) => {
    while (isRunning) {
      const response = await fetch(url, { method: 'POST', body: `key ${next++}` });
      if (response.ok) writers.push(await response.text());
      else problems.push(await response.json());
    }
  });
  try {
    await expect.poll(() => writers.filter((id) => id === nodeId).length).toBeGreaterThan(20);
    await shutDownOf(leader.cluster, leader.server)();
    const before = writers.length;
    await expect.poll(() => writers.length).toBeGreaterThan(before + 20);
  } finally {
    isRunning = false;
    await Promise.all(clients);
  }
  expect([leader.server.listening, leader.cluster.state]).toEqual([false, 'stopped']);
  expect(problems.filter(({ code, retryable }) => !retryable || code === 'RAFT_CONNECTION_FAILED')).toEqual([]);
  expect(await followers[0].cluster.kv.count()).toBe(writers.length);
}, 120_000);
