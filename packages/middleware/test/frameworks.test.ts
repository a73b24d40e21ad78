import { createServer } from 'node:http';
import { connect, createServer as createHttp2Server } from 'node:http2';
import { createConnection } from 'node:net';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import Koa from 'koa';
import { describe, expect, it } from 'vitest';
import { compose, consensusHeaders, readOnlyRouting, readYourWrites, toExpress, toKoa } from '../src/index.js';
import { Cluster, portOf } from './support/cluster.js';
import { frameworks } from './support/frameworks.js';

describe.each(Object.entries(frameworks))('%s', (_, start) => {
  it('forwards writes to the leader, serves reads, and names the node in headers', async () => {
    await using cluster = await Cluster.start((member, urlOf) => {
      const { node } = member;
      const routing = readOnlyRouting(node, { mode: 'forward', urlOf });
      const sum = async ({ method, body }) => ({
        text: String(method === 'GET' ? member.machine.query() : (await node.apply(body.add)).value),
      });
      return start(compose(consensusHeaders(node), readYourWrites(node), routing), sum, '');
    });
    const { follower, leader } = cluster;
    const written = await fetch(`${follower.url}/sum?a=b`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"add":5}',
    });
    expect(await written.text()).toBe('5');
    expect(written.status).toBeLessThan(300);
    expect(written.headers.get('x-consensus-leader-id')).toBe(leader.node.nodeId);
    const token = written.headers.get('x-consensus-index')!;
    const read = await fetch(`${follower.url}/sum`, { headers: { 'x-consensus-index': token } });
    expect(await read.text()).toBe('5');
    expect(read.headers.get('x-consensus-node-id')).toBe(follower.node.nodeId);
    expect(read.headers.get('x-consensus-leader')).toBe('false');
  });
});

const echo = (request: Request) => new Response(`${request.method} ${request.url}`);

it.each([
  ['Connect', (request, response) => toExpress(echo)(request, response, () => {})],
  ['Koa', new Koa().use(toKoa(echo)).callback()],
])('%s: requests of HTTP/2 are read like others', async (_, listener) => {
  const server = createHttp2Server(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const origin = `http://127.0.0.1:${portOf(server.address())}`;
  const client = connect(origin);
  expect(await text(client.request({ ':path': '/x?y=1' }))).toBe(`GET ${origin}/x?y=1`);
  client.close();
  server.close();
});

it('the error of a rule goes to the error handler', async () => {
  const errors: unknown[] = [];
  const handle = toExpress(() => {
    throw new TypeError('a mistake in the rule');
  });
  const server = createServer((request, response) => {
    handle(request, response, (error) => {
      errors.push(error);
      response.end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const socket = createConnection(portOf(server.address()), '127.0.0.1');
  socket.end('GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
  await text(socket);
  expect(errors).toEqual([expect.any(TypeError)]);
  server.close();
});

it('a compressed response of the leader arrives readable', async () => {
  await using cluster = await Cluster.start();
  const { urlOf, leader, follower } = cluster;
  const answer = gzipSync('in short');
  const compressing = createServer((_, response) => response.setHeader('content-encoding', 'gzip').end(answer));
  await new Promise<void>((resolve) => compressing.listen(0, '127.0.0.1', resolve));
  leader.url = `http://127.0.0.1:${portOf(compressing.address())}`;
  const routing = readOnlyRouting(follower.node, { mode: 'forward', urlOf });
  const request = new Request('http://here/things', { method: 'POST', body: 'x' });
  const forwarded = (await routing(request, { onResponse: () => {} })) as Response;
  expect([forwarded.headers.get('content-encoding'), await forwarded.text()]).toEqual([null, 'in short']);
  compressing.close();
});
