import { once } from 'node:events';
import { get, request, Server } from 'node:http';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { adminServer } from '../src/index.js';
import { jsonOf, newNode, startApi, startServer } from './support/single-node.js';

const invalid = (name) =>
  expect.objectContaining({ code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining(name) });

describe('the options', () => {
  it.each(['0.0.0.0', '::', '192.0.2.1', '127.example.test', 'localhost.test'])(
    'cannot have the host %s without authentication',
    (host) => expect(() => adminServer(newNode(), { host })).toThrow(invalid('allowUnauthenticated')),
  );

  it.each(['127.0.0.1', '127.0.0.2', '::1', 'localhost'])('can have the host %s without authentication', (host) => {
    expect(() => adminServer(newNode(), { host })).not.toThrow();
  });

  it.each([
    ...[0, -1, 2 ** 31, Number.NaN].flatMap((ms) => [
      ['headersTimeoutMs', ms],
      ['requestTimeoutMs', ms],
    ]),
    ...[0, 1.5, Infinity].map((count) => ['maxConnections', count]),
  ])('cannot have %s at %d', (name, value) => {
    expect(() => adminServer(newNode(), { [name]: value })).toThrow(invalid(name));
  });

  it.each(['5000', null, {}])('cannot have a timeout of %j', (ms) => {
    expect(() => adminServer(newNode(), { headersTimeoutMs: ms })).toThrow(invalid('headersTimeoutMs'));
  });

  it.each([1, 1.5, 2 ** 31 - 1])('can have timeouts of %d ms', (ms) => {
    expect(() => adminServer(newNode(), { headersTimeoutMs: ms, requestTimeoutMs: ms })).not.toThrow();
  });
});

describe('the URL', () => {
  it('is not known before the start', () => {
    expect(() => adminServer(newNode()).url).toThrow(expect.objectContaining({ code: 'RAFT_NOT_STARTED' }));
  });

  it.each([
    [{}, 'http://127.0.0.1:81/consensus'],
    [{ host: '0.0.0.0' }, 'http://localhost:81/consensus'],
    [{ host: '::' }, 'http://localhost:81/consensus'],
    [{ host: '::1', pathPrefix: '/raft' }, 'http://[::1]:81/raft'],
  ])('for %j is %s', (options, url) => {
    vi.spyOn(Server.prototype, 'address').mockReturnValue({ port: 81 });
    expect(adminServer(newNode(), { ...options, allowUnauthenticated: true }).url).toBe(url);
  });
});

describe('a server that cannot listen', () => {
  it('says that its port is in use', async () => {
    const { node, port } = await startServer();
    await expect(adminServer(node, { port }).start()).rejects.toThrow(`127.0.0.1:${port}: the port is in use`);
  });

  it("gives the system's reason for any other failure", async () => {
    vi.spyOn(Server.prototype, 'listen').mockImplementation(function () {
      this.emit('error', Object.assign(new Error('permission denied'), { code: 'EACCES' }));
    });
    await expect(adminServer(newNode()).start()).rejects.toThrow('127.0.0.1:8080: permission denied');
  });
});

describe('stop', () => {
  async function withPendingRequest() {
    const { node, server } = await startServer();
    let finish;
    const barrier = vi.spyOn(node, 'barrier').mockReturnValue(new Promise((resolve) => (finish = resolve)));
    const response = new Promise((resolve, reject) => {
      request(`${server.url}/barrier`, { method: 'POST', agent: false }, resolve).on('error', reject).end();
    });
    await expect.poll(() => barrier.mock.calls, { interval: 2 }).toHaveLength(1);
    return { server, response, finish };
  }

  it('lets a pending request finish', async () => {
    const { server, response, finish } = await withPendingRequest();
    const close = vi.spyOn(Server.prototype, 'close');
    void server.stop({ timeoutMs: 60_000 });
    await expect.poll(() => close.mock.calls, { interval: 2 }).toHaveLength(1);
    finish(7);
    expect(JSON.parse(await text(await response))).toEqual({ index: 7 });
  });

  it('responds to every pipelined request that it has begun', async () => {
    const { node, server, port } = await startServer();
    const finishes = [];
    vi.spyOn(node, 'barrier').mockImplementation(() => new Promise((resolve) => finishes.push(resolve)));
    const socket = connect(port, '127.0.0.1');
    socket.write('POST /consensus/barrier HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n'.repeat(3));
    await expect.poll(() => finishes, { interval: 2 }).toHaveLength(3);
    let received = '';
    socket.on('data', (bytes) => (received += bytes));
    onTestFinished(() => void socket.destroy());
    void server.stop({ timeoutMs: 60_000 });
    for (const finish of finishes) finish(7);
    await expect.poll(() => received.match(/HTTP\/1.1 200/g), { interval: 2 }).toHaveLength(3);
  });

  it('drops a request that outlasts the timeout', async () => {
    const { server, response } = await withPendingRequest();
    await Promise.all([server.stop({ timeoutMs: 1 }), expect(response).rejects.toThrow('socket hang up')]);
  });

  it('ends the event streams', async () => {
    const { server } = await startServer();
    const response = await new Promise((resolve) => get(`${server.url}/events`, { agent: false }, resolve));
    await Promise.all([server.stop({ timeoutMs: 60_000 }), text(response)]);
    expect(response.complete).toBe(true);
  });
});

describe('a connection', () => {
  async function ask(port) {
    const socket = connect(port, '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    socket.write('GET /consensus/livez HTTP/1.1\r\nHost: localhost\r\n\r\n');
    const [bytes] = await once(socket, 'data');
    return { socket, status: Number(String(bytes).split(' ')[1]) };
  }

  it('beyond maxConnections gets 429, until another one closes', async () => {
    const { port } = await startServer({ maxConnections: 1 });
    const first = await ask(port);
    expect([first.status, (await ask(port)).status]).toEqual([200, 429]);
    first.socket.destroy();
    await expect.poll(async () => (await ask(port)).status, { interval: 2 }).toBe(200);
  });

  it('that was accepted elsewhere is served without a start', async () => {
    const server = adminServer(newNode());
    await using listener = createServer((socket) => server.accept(socket)).listen(0, '127.0.0.1');
    await once(listener, 'listening');
    const { socket, status } = await ask(listener.address().port);
    socket.destroy();
    await server.stop();
    expect(status).toBe(200);
  });
});

describe('a page of another site', () => {
  const corsOrigins = ['https://ops.test'];

  it.each([
    ['https://ops.test', 200, 'https://ops.test'],
    ['https://other.test', 403, null],
  ])('at %s gets %d for a change', async (origin, status, allowed) => {
    const { post } = await startApi({ corsOrigins });
    const response = await post('/barrier', {}, { origin });
    expect([response.status, response.headers.get('access-control-allow-origin')]).toEqual([status, allowed]);
  });

  it('may read Retry-After if it is listed', async () => {
    const { get } = await startApi({ corsOrigins });
    const { headers } = await get('/livez', { origin: corsOrigins[0] });
    expect(headers.get('access-control-expose-headers')).toBe('Retry-After');
  });
});

describe("a body that the application's parser has taken", () => {
  it.each([
    ['/barrier', '{ }', undefined],
    ['/nodes/remove', '{}', 'RAFT_VALIDATION'],
    ['/nodes/remove', '{"node_id":"n9"}', 'RAFT_INVALID_CONFIG'],
    ['/leadership/transfer', '{"target_node_id":"n9"}', 'RAFT_INVALID_CONFIG'],
    ['/read', '42', 'RAFT_INVALID_CONFIG'],
  ])('counts as empty only if nothing can be lost: %s with %s has the error %s', async (path, body, code) => {
    const { api } = await startApi();
    const headers = { 'content-length': String(body.length) };
    const taken = new Request(`http://localhost/consensus${path}`, { method: 'POST', headers, body });
    await taken.text();
    expect((await jsonOf(api.fetch(taken))).code).toBe(code);
  });
});

it('responds to TRACE as to any other wrong method, and logs nothing', async () => {
  const logger = { debug() {}, info() {}, warn: vi.fn(), error: vi.fn() };
  const { server } = await startServer({ logger });
  const [response] = await once(request(`${server.url}/livez`, { method: 'TRACE' }).end(), 'response');
  expect(JSON.parse(await text(response))).toMatchObject({ status: 405, detail: 'use HEAD, GET' });
  expect([...logger.warn.mock.calls, ...logger.error.mock.calls]).toEqual([]);
});

it.each([false, null])('takes %j for a callback that is left out', async (value) => {
  const api = await startApi({ metrics: value, config: value, reload: value, checkReload: value, reword: value });
  const responses = [api.get('/metrics'), api.get('/config'), api.post('/config/reload'), api.post('/config/check')];
  expect((await Promise.all(responses)).map(({ status }) => status)).toEqual([404, 404, 404, 404]);
});

it('serves a read-only wrapper of a node', async () => {
  const node = newNode();
  const server = adminServer(new Proxy(node, { set: () => false }), { port: 0 });
  onTestFinished(() => server.stop());
  await server.start();
  expect(node.adminServerPort).toBe(Number(new URL(server.url).port));
});
