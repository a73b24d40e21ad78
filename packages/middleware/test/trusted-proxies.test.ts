import { createServer } from 'node:http';
import { connect } from 'node:http2';
import { createConnection } from 'node:net';
import { text } from 'node:stream/consumers';
import express from 'express';
import fastify from 'fastify';
import { describe, expect, it, onTestFinished } from 'vitest';
import { requireLeader, toExpress, toFastify } from '../src/index.js';
import { exchange, listen, nodeIn } from './support/http.js';

const [balancer, client] = ['127.0.0.8', '127.0.0.9'];
const trusted = ['127.0.0.1', balancer];

const frameworks = {
  async Express(rule) {
    const app = express().set('trust proxy', trusted).use(toExpress(rule));
    return createServer(app.post('/', ({ protocol, host }, response) => response.send(`${protocol}://${host}`)));
  },
  async Fastify(rule, options = {}) {
    const app = fastify({ trustProxy: trusted, ...options }).addHook('onRequest', toFastify(rule));
    await app.post('/', async ({ protocol, host }) => `${protocol}://${host}`).ready();
    return app.server;
  },
};

// Other systems have only one loopback address.
describe.runIf(process.platform === 'linux').each(Object.keys(frameworks))('%s with trusted proxies', (name) => {
  const host = { 'x-forwarded-host': 'other.test' };
  const proto = { 'x-forwarded-proto': 'https' };

  it.each([
    [client, { ...host, ...proto }, 'http://shop.test'],
    [client, host, 'http://shop.test'],
    [client, proto, 'http://shop.test'],
    [balancer, { ...host, ...proto }, 'https://other.test'],
    [balancer, host, 'http://other.test'],
    [balancer, proto, 'https://shop.test'],
  ])('sees one origin on the leader and through a follower: from %s with %j', async (localAddress, sent, origin) => {
    const leader = await listen(await frameworks[name](requireLeader(nodeIn('leader'))));
    const forwarding = requireLeader(nodeIn('follower'), { mode: 'forward', urlOf: () => leader.url });
    for (const server of [leader, await listen(await frameworks[name](forwarding))]) {
      onTestFinished(server.close);
      expect((await exchange(server, { localAddress, headers: { host: 'shop.test', ...sent } })).text).toBe(origin);
    }
  });
});

describe.runIf(process.platform === 'linux')('Fastify with trusted proxies, and a request without Host', () => {
  async function connectionFrom(localAddress, options) {
    const leader = await listen(await frameworks.Fastify(requireLeader(nodeIn('leader'))));
    const forwarding = requireLeader(nodeIn('follower'), { mode: 'forward', urlOf: () => leader.url });
    const follower = await listen(await frameworks.Fastify(forwarding, options));
    const socket = createConnection({ host: '127.0.0.1', port: follower.port, localAddress });
    onTestFinished(async () => {
      socket.destroy();
      await Promise.all([leader.close(), follower.close()]);
    });
    return socket;
  }

  it.each([
    [client, 'http://shop.test'],
    [balancer, 'https://other.test'],
  ])('over HTTP/2 from %s, the leader sees %s', async (localAddress, origin) => {
    const socket = await connectionFrom(localAddress, { http2: true });
    const session = connect('http://shop.test', { createConnection: () => socket });
    const sent = { ':method': 'POST', 'x-forwarded-host': 'other.test', 'x-forwarded-proto': 'https' };
    const seen = await text(session.request({ ':authority': 'shop.test', ...sent }).end());
    session.destroy();
    expect(seen).toBe(origin);
  });

  it("over HTTP/1.0, the leader does not see the client's forwarded host", async () => {
    const socket = await connectionFrom(client);
    socket.write('POST / HTTP/1.0\r\nX-Forwarded-Host: other.test\r\n\r\n');
    const response = await text(socket);
    expect(response).toContain('200 OK');
    expect(response).not.toContain('other.test');
  });
});
