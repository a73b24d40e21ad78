import { createServer } from 'node:http';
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
  async Fastify(rule) {
    const app = fastify({ trustProxy: trusted }).addHook('onRequest', toFastify(rule));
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
