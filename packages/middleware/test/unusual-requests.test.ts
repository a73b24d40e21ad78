import { createServer } from 'node:http';
import { connect, createServer as createHttp2Server } from 'node:http2';
import { createConnection } from 'node:net';
import { text } from 'node:stream/consumers';
import { getRequestListener } from '@hono/node-server';
import { Hono } from 'hono';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readOnlyRouting, rejectCrossSite, requireLeader, toExpress, toHono } from '../src/index.js';
import { frameworks } from './support/frameworks.js';
import { exchange, listen, nodeIn } from './support/http.js';

/** A rule that reads all that ours do. */
const echo = ({ method, headers, signal }) => new Response(`${method} ${headers.get('x-a')} ${signal.aborted}`);
const onNode = (request, response) => toExpress(echo)(request, response, (error) => response.end(String(error)));

describe.each(Object.entries(frameworks))('%s', (_, start) => {
  it('shows TRACE to the rules, guards it like a write, and does not forward it', async () => {
    let rule = echo;
    const server = await start(
      (...args) => rule(...args),
      () => ({ text: 'served' }),
      '',
    );
    onTestFinished(() => server.close());
    const headers = { 'x-a': 'b', origin: 'https://other.example', 'sec-fetch-site': 'cross-site' };
    const trace = () => exchange(server, { method: 'TRACE', path: '/sum', headers });
    expect((await trace()).text).toBe('TRACE b false');
    const forwarding = { mode: 'forward', urlOf: () => server.url };
    rule = readOnlyRouting(nodeIn('leader'), forwarding);
    expect((await trace()).text).toBe('served');
    rule = readOnlyRouting(nodeIn('follower'), forwarding);
    expect((await trace()).status).toBe(405);
    rule = rejectCrossSite();
    expect((await trace()).status).toBe(403);
    rule = requireLeader(nodeIn('follower'), forwarding);
    expect((await trace()).status).toBe(405);
  });
});

describe.each([
  ['Node', () => onNode],
  ['Hono', () => getRequestListener(new Hono().use(toHono(echo)).fetch)],
])('on %s', (_, listener) => {
  it.each(['TRACK', 'trace', 'connect', 'get'])('the rules get the method %s of HTTP/2', async (method) => {
    const server = await listen(createHttp2Server(listener()));
    const client = connect(server.url);
    onTestFinished(() => Promise.all([client.destroy(), server.close()]));
    const answer = await text(client.request({ ':method': method, 'x-a': 'b' }).end());
    expect(answer).toMatch(new RegExp(`^${method} b false$`, 'i'));
  });

  it('the rules get a request whose target has credentials', async () => {
    const server = await listen(createServer(listener()));
    onTestFinished(() => server.close());
    const answer = await exchange(server, { method: 'GET', path: 'http://ann:secret@localhost/sum' });
    expect(answer.text).toBe('GET null false');
  });
});

it('a NUL in a header, which a lenient parser passes, becomes a space', async () => {
  const server = await listen(createServer({ insecureHTTPParser: true }, onNode));
  onTestFinished(() => server.close());
  const socket = createConnection(server.port, '127.0.0.1');
  socket.write('GET / HTTP/1.0\r\nX-A: b\0c\r\n\r\n');
  expect(await text(socket)).toContain('GET b c false');
});
