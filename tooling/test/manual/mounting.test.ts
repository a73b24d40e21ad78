// @module-tag variant

import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { adminApi, adminClient } from '@raft/admin-http';
import { RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { toExpress, toFastify } from '@raft/middleware';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';
import { TestCluster } from '../../vitest/test-cluster.ts';
import { blocksIn } from './pages.ts';

const require = createRequire(join(root, 'packages/middleware/'));
const express = require('express');
const fastify = require('fastify');
const token = 'a-token-of-this-test-0123456789abcdef';

/** Runs the manual's recipe that uses this adapter. */
function mount(adapter: string, given) {
  const { code } = blocksIn('ts').find(({ path, code }) => path === 'docs/guides/proxies.md' && code.includes(adapter));
  const names = { adminApi, toExpress, toFastify, ...given };
  return new Function(...Object.keys(names), `${code.replace(/^import .*/gm, '')} return api;`)(
    ...Object.values(names),
  );
}

const servers = {
  async Express(given) {
    const app = express();
    const api = mount('toExpress', { app, ...given });
    app.use(express.json());
    return { api, server: app.listen(0, '127.0.0.1') };
  },
  async Fastify(given) {
    const app = fastify();
    const api = mount('toFastify', { app, ...given });
    await app.listen({ port: 0, host: '127.0.0.1' });
    return { api, server: app.server };
  },
};

const afterParser = {
  async Express(given) {
    const app = express().use(express.json());
    return { api: mount('toExpress', { app, ...given }), server: app.listen(0, '127.0.0.1') };
  },
  async Fastify({ node, access }) {
    const app = fastify();
    const api = adminApi(node, { access });
    app.addHook(
      'preHandler',
      toFastify((request) => api.fetch(request)),
    );
    app.all('/consensus/*', () => {});
    await app.listen({ port: 0, host: '127.0.0.1' });
    return { api, server: app.server };
  },
};

async function start(serve) {
  const create = (place) => ({ node: new RaftNode({ ...place, stateMachine: new KvStateMachine() }), close() {} });
  const cluster = await new TestCluster(create).start(['a', 'b']);
  const audit = [];
  const authenticator = tokenAuthenticator({ tokens: [{ name: 'operator', token, role: 'admin' }] });
  const access = accessControl({ authenticator, onAudit: (record) => audit.push(record) });
  const { api, server } = await serve({ node: cluster.leader.node, access });
  if (!server.listening) await once(server, 'listening');
  onTestFinished(async () => {
    await api.close();
    server.close().closeAllConnections();
    await cluster[Symbol.asyncDispose]();
  });
  const url = `http://127.0.0.1:${server.address().port}/consensus`;
  return { cluster, audit, url, client: adminClient({ url, token }) };
}

describe.each(['Express', 'Fastify'])('the admin API under %s', (name) => {
  it("serves bodies, streams and the console by the manual's recipe, to callers with a token", async () => {
    const { cluster, client, audit, url } = await start(servers[name]);
    const { nodeId } = cluster.follower.node;
    expect(await client.transferLeadership(nodeId)).toMatchObject({ leader: nodeId });
    expect(JSON.stringify(audit)).toContain('127.0.0.1');
    const events = await fetch(`${url}/events`, { headers: { Authorization: `Bearer ${token}` } });
    expect(String(Buffer.from((await events.body.getReader().read()).value))).toContain('events of this node');
    expect(await RaftNode.verifyBackup(client.backup())).toHaveProperty('index');
    expect(await (await fetch(`${url}/dashboard`)).text()).toContain('<html');
    await expect(adminClient({ url }).status()).rejects.toMatchObject({ code: 'RAFT_UNAUTHENTICATED' });
  });

  it('rejects a body that a parser has taken, and passes a request that has lost nothing', async () => {
    const { cluster, client } = await start(afterParser[name]);
    const error = {
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining('read already'),
      indeterminate: false,
    };
    await expect(client.transferLeadership(cluster.follower.node.nodeId)).rejects.toMatchObject(error);
    await expect(client.send('POST', '/read', [])).rejects.toMatchObject(error);
    expect((await client.send('POST', '/barrier')).status).toBe(200);
    for (const path of ['/barrier', '/snapshot']) {
      const init = {
        method: 'POST',
        body: '{ }\n',
        headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${token}` },
      };
      expect((await fetch(client.url + path, init)).status).toBe(200);
    }
    await expect(client.barrier()).resolves.toHaveProperty('index');
  });
});
