import { execFile } from 'node:child_process';
import dns from 'node:dns';
import { once } from 'node:events';
import { Agent, createServer, type RequestListener, request } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { createServer as createTcpServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { NestFactory } from '@nestjs/core';
import compression from 'compression';
import express from 'express';
import Fastify from 'fastify';
import { Hono } from 'hono';
import { getCookie, setCookie } from 'hono/cookie';
import Koa from 'koa';
import mount from 'koa-mount';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { hostName, replaceResolver } from '../../../tooling/vitest/host-names.ts';
import { OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import {
  compose,
  forward,
  rejectCrossSite,
  requireLeader,
  toExpress,
  toFastify,
  toHono,
  toKoa,
  toNest,
} from '../src/index.js';
import { nestModule } from './support/frameworks.js';
import { exchange, type Listening, listen, nodeIn } from './support/http.js';

async function started(server): Promise<Listening> {
  const listening = await listen(server);
  onTestFinished(async () => void (await listening.close()));
  return listening;
}

const serve = (listener: RequestListener) => started(createServer(listener));
const forwardingTo = ({ url }: { url: string }) =>
  requireLeader(nodeIn('follower'), { mode: 'forward', urlOf: () => url });
const followerOf = (leader: { url: string }) => serve(express().use(toExpress(forwardingTo(leader))));
const send = (origin: string, init: RequestInit = { method: 'POST', body: 'a' }) =>
  forward(new Request('http://shop.test/', init), origin, { nodeId: 'b', timeoutMs: 60_000 });

/** A leader that responds with the body that it got, and records it. */
async function echoingLeader() {
  const bodies: string[] = [];
  const leader = await serve(async (message, response) => {
    bodies.push('incomplete');
    const body = await text(message).catch(() => 'incomplete');
    bodies[bodies.length - 1] = body;
    response.end(body);
  });
  return { bodies, ...leader };
}

async function closedServer(): Promise<Listening> {
  const server = await listen(createServer());
  await server.close();
  return server;
}

describe('the way to the leader', () => {
  it("has the leader's own Host, for a proxy that routes by it", async () => {
    const { url, port } = await serve(({ headers }, response) => response.end(headers.host));
    expect(await (await send(url, { method: 'POST', headers: { host: 'shop.test' } })).text()).toBe(
      `127.0.0.1:${port}`,
    );
  });

  it('takes a GET that has a body, and a DELETE whose body has an unknown length', async () => {
    const leader = await echoingLeader();
    await send(leader.url, { headers: { 'content-length': '2' } });
    await send(leader.url, { method: 'DELETE', body: new Blob(['ids']).stream(), duplex: 'half' });
    expect(leader.bodies).toEqual(['', 'ids']);
  });

  it('keeps the path of a request line that has a whole URL', async () => {
    const follower = await followerOf(await serve(({ url }, response) => response.end(url)));
    expect((await exchange(follower, { path: 'http://shop.test/orders?a=1' })).text).toBe('/orders?a=1');
  });

  it('leads through HTTP_PROXY', async () => {
    const asked: string[] = [];
    const server = createServer(({ url }, response) => response.end(void asked.push(url)));
    server.on('connect', ({ url }, socket) => socket.end('HTTP/1.1 502 No\r\n\r\n', void asked.push(url)));
    const proxy = await started(server);
    const leader = await closedServer();
    const script = `import { forward } from '${new URL('../dist/index.js', import.meta.url)}';
      const request = new Request('http://shop.test/', { method: 'POST' });
      await forward(request, '${leader.url}', { nodeId: 'b', timeoutMs: 60_000 }).catch(() => {});`;
    const env = { NODE_USE_ENV_PROXY: '1', HTTP_PROXY: proxy.url };
    await once(execFile(process.execPath, ['--input-type=module', '-e', script], { env }), 'exit');
    expect(asked).toEqual([expect.stringContaining(`127.0.0.1:${leader.port}`)]);
  });
});

it('a timeout beyond the longest timer does not end the request at once', async () => {
  const leader = await serve((_, response) => setTimeout(() => response.end('late'), 5));
  const options = { nodeId: 'b', timeoutMs: Number.POSITIVE_INFINITY };
  expect(await (await forward(new Request('http://shop.test/'), leader.url, options)).text()).toBe('late');
});

describe('the host that the client named', () => {
  const guarded = () =>
    serve(express().use(toExpress(rejectCrossSite()), (request, response) => response.send(request.hostname)));

  it('is not believed by an application that trusts no proxy', async () => {
    const follower = await followerOf(await guarded());
    expect((await exchange(follower, { headers: { host: 'shop.test' } })).text).toBe('127.0.0.1');
  });

  it.each([
    { origin: 'http://evil.test', 'x-forwarded-host': 'evil.test' },
    { origin: 'https://shop.test', 'x-forwarded-proto': 'https' },
    { origin: 'http://shop.test:81' },
    { origin: 'http://shop.test', 'sec-fetch-site': 'cross-site' },
    { origin: 'null' },
  ])('does not let a page with %j write', async (given) => {
    const leader = await guarded();
    for (const server of [leader, await followerOf(leader)]) {
      expect((await exchange(server, { headers: { host: 'shop.test', ...given } })).status).toBe(403);
    }
  });

  it('is not believed of a page that claims to be a follower', async () => {
    const headers = { origin: 'http://evil.test', 'x-forwarded-host': 'evil.test', 'x-raft-forwarded-by': 'b' };
    expect((await exchange(await guarded(), { headers })).status).toBe(403);
  });

  it("lets the site's own page pass a check that runs on both members", async () => {
    const rule = compose(rejectCrossSite(), forwardingTo(await guarded()));
    const headers = { host: 'shop.test', origin: 'http://shop.test' };
    expect((await exchange(await serve(express().use(toExpress(rule))), { headers })).status).toBe(200);
  });
});

describe('a body', () => {
  const alreadyRead = { code: 'RAFT_INVALID_CONFIG', indeterminate: false, details: { reason: 'already-read' } };

  it("that Nest has parsed before a module's middleware is not replaced by an empty one", async () => {
    const leader = await echoingLeader();
    const configure = (consumer) => consumer.apply(toNest(forwardingTo(leader))).forRoutes('*path');
    const app = await NestFactory.create(nestModule(undefined, configure), { logger: false });
    const follower = await started((await app.init()).getHttpServer());
    const json = { path: '/orders', headers: { 'content-type': 'application/json' } };
    for (const framing of [{}, { 'transfer-encoding': 'chunked' }]) {
      const response = await exchange(follower, { ...json, headers: { ...json.headers, ...framing }, body: '[7]' });
      expect(JSON.parse(response.text)).toMatchObject({ ...alreadyRead, detail: expect.stringContaining('app.use') });
    }
    expect(leader.bodies).toEqual([]);
    expect((await exchange(follower, json)).status).toBe(200);
  });

  it('that a middleware of Hono has read is an error, unless it was empty', async () => {
    const leader = await echoingLeader();
    const app = new Hono().use(({ req }, next) => req.text().then(next), toHono(forwardingTo(leader)));
    expect(await (await app.request('/', { method: 'POST', body: 'a' })).json()).toMatchObject(alreadyRead);
    expect(leader.bodies).toEqual([]);
    const empty = { method: 'POST', body: '', headers: { 'content-length': '0' } };
    expect((await app.request('/', empty)).status).toBe(200);
  });

  it('that is empty despite its Content-Length is an error', async () => {
    const leader = await echoingLeader();
    const init = { method: 'POST', body: new Blob([]).stream(), duplex: 'half', headers: { 'content-length': '2' } };
    await expect(send(leader.url, init)).rejects.toMatchObject(alreadyRead);
    expect(leader.bodies).toEqual([]);
  });

  it('that a middleware has read and put back is forwarded', async () => {
    const peek = (message, _, next) =>
      message.once('readable', () => {
        message.unshift(message.read());
        next();
      });
    const follower = await serve(express().use(peek, toExpress(forwardingTo(await echoingLeader()))));
    expect((await exchange(follower, { body: 'whole' })).text).toBe('whole');
  });

  it('that the client breaks off does not end in good order at the leader', async () => {
    const server = createServer();
    const { port } = await followerOf(await started(server));
    const sent = request({ host: '127.0.0.1', port, method: 'POST' }).on('error', () => {});
    sent.write('a part');
    const [message] = await once(server, 'request');
    sent.destroy();
    await expect(text(message)).rejects.toThrow('aborted');
  });

  it.each([
    ['is down', 503, closedServer],
    ['responds without reading it', 413, () => serve((_, response) => response.writeHead(413).end('too large'))],
  ])('does not block its client if the leader %s', async (_, status, startLeader) => {
    const { port } = await followerOf(await startLeader());
    const agent = new Agent({ keepAlive: true });
    onTestFinished(() => agent.destroy());
    const sent = request({ host: '127.0.0.1', port, method: 'POST', agent }).end(Buffer.alloc(32 * 1024 * 1024));
    const [[response]] = await Promise.all([once(sent, 'response'), once(sent, 'finish')]);
    expect(response.statusCode).toBe(status);
  });
});

it("under Hono, a response has the headers of earlier middleware, but the leader's cookies", async () => {
  const leader = await serve((_, response) => response.setHeader('set-cookie', ['user=ann', 'cart=1']).end());
  const earlier = (context, next) => {
    context.header('x-request-id', '7');
    setCookie(context, 'user', getCookie(context, 'user') ?? 'guest');
    return next();
  };
  const { headers } = await new Hono().use(earlier, toHono(forwardingTo(leader))).request('/', { method: 'POST' });
  expect([headers.get('x-request-id'), headers.getSetCookie()]).toEqual(['7', ['user=ann', 'cart=1']]);
});

describe('a write that fails', () => {
  const neverSent = { code: 'RAFT_CONNECTION_FAILED', retryable: true, indeterminate: false };
  const inDoubt = { code: 'RAFT_CONNECTION_FAILED', retryable: false, indeterminate: true };

  it('is retryable if the connection was refused', async () => {
    const message = expect.stringContaining('(ECONNREFUSED): the request was not sent');
    await expect(send((await closedServer()).url)).rejects.toMatchObject({ ...neverSent, message });
  });

  it('is retryable if all addresses of a name refused the connection', async () => {
    const addresses = [
      { address: '127.0.0.1', family: 4 },
      { address: '::1', family: 6 },
    ];
    const { port } = await closedServer();
    const spy = vi.spyOn(dns, 'lookup').mockImplementation((_, __, done) => process.nextTick(done, null, addresses));
    onTestFinished(() => spy.mockRestore());
    const cause = expect.any(AggregateError);
    await expect(send(`http://${hostName}:${port}`)).rejects.toMatchObject({ ...neverSent, cause });
  });

  it.each(['ENOTFOUND', 'EAI_AGAIN'])('is retryable if the look-up failed with %s', async (code) => {
    const { port } = await closedServer();
    replaceResolver(code);
    const message = expect.stringContaining(code);
    await expect(send(`http://${hostName}:${port}`)).rejects.toMatchObject({ ...neverSent, message });
  });

  it('is retryable if the TLS handshake failed', async () => {
    const files = new OpensslFiles();
    onTestFinished(() => files.remove());
    const untrusted = createTlsServer({ key: files.text('root.key'), cert: files.text('root.crt') });
    const resetting = createTcpServer((socket) => socket.once('data', () => socket.resetAndDestroy()));
    for (const server of [untrusted, resetting, createServer()]) {
      await expect(send(`https://127.0.0.1:${(await started(server)).port}`)).rejects.toMatchObject(neverSent);
    }
  });

  it('is in doubt after a reset on a reused connection, even if the next connection would be refused', async () => {
    const used = new WeakSet();
    const server = createServer(({ socket }, response) => {
      if (used.has(socket)) {
        server.close();
        socket.resetAndDestroy();
      } else response.end(void used.add(socket));
    });
    const { url } = await started(server);
    const untilFailure = async () => {
      for (;;) await (await send(url)).text();
    };
    await expect(untilFailure()).rejects.toMatchObject(inDoubt);
  });
});

describe('a follower', () => {
  it.each([
    ['http', undefined],
    ['https', 'https'],
  ])('that was reached over %s gives the leader the protocol %s', async (scheme, expected) => {
    const leader = await serve(({ headers }, response) => response.end(JSON.stringify(headers)));
    const response = await forward(new Request(`${scheme}://shop.test/`), leader.url, {
      nodeId: 'b',
      timeoutMs: 60_000,
    });
    expect((await response.json())['x-forwarded-proto']).toBe(expected);
  });

  it('under Koa passes on a path that its middleware has rewritten', async () => {
    const leader = await serve(({ url }, response) => response.end(url));
    const rewrite = (context, next) => Object.assign(context, { path: `/api${context.path}` }) && next();
    const follower = await serve(
      new Koa()
        .use(rewrite)
        .use(mount('/api', (_, next) => next()))
        .use(toKoa(forwardingTo(leader)))
        .callback(),
    );
    expect(await (await fetch(`${follower.url}/orders`, { method: 'POST' })).text()).toBe('/api/orders');
  });

  const addTenant = (context) => Object.assign(context, { query: { tenant: 'acme' } });
  const dropTenant = (context) => Object.assign(context, { path: context.path.replace('/acme', '') });
  const inside = (prefix) => (rule) => [mount(prefix, rule)];
  const behind = (prefix) => (rule) => [mount(prefix, (_, next) => next()), rule];

  it.each([
    ['a new query, behind a mount', addTenant, behind('/api'), '/api/orders', '/api/orders?tenant=acme'],
    ['a new query, in a mount', addTenant, inside('/api'), '/api/orders?a=1', '/api/orders?tenant=acme'],
    ['a shorter path, behind a mount', dropTenant, behind('/api'), '/acme/api/orders', '/api/orders'],
    ['the root of a mount', () => {}, inside('/api'), '/api?a=1', '/api?a=1'],
    ['a mount that ends in a slash', () => {}, inside('/api/'), '/api/orders?a=1', '/api/orders?a=1'],
  ])('under Koa passes on %s', async (_, rewrite, place, target, expected) => {
    const leader = await serve(({ url }, response) => response.end(url));
    const app = new Koa().use((context, next) => next(rewrite(context)));
    for (const middleware of place(toKoa(forwardingTo(leader)))) app.use(middleware);
    const follower = await serve(app.callback());
    expect(await (await fetch(follower.url + target, { method: 'POST' })).text()).toBe(expected);
  });

  it("under Fastify does not restore a header that the leader's handler has removed", async () => {
    const leader = await serve((_, response) => response.end('private'));
    const app = Fastify()
      .addHook('onRequest', async (_, reply) => void reply.header('cache-control', 'public'))
      .addHook('onRequest', toFastify(forwardingTo(leader)));
    await app.ready();
    const response = await fetch((await started(app.server)).url, { method: 'POST' });
    expect([await response.text(), response.headers.get('cache-control')]).toEqual(['private', null]);
  });

  it('that compresses sends a stream of lines before its end, without a flush for each line', async () => {
    const { readable: body, writable } = new TransformStream();
    const writer = writable.getWriter();
    const flush = vi.fn();
    const counting = (_, response, next) => {
      response.flush = flush.mockImplementation(response.flush);
      next();
    };
    const rule = () => new Response(body, { headers: { 'Content-Type': 'text/csv' } });
    const follower = await serve(express().use(compression(), counting, toExpress(rule)));
    for (let line = 0; line < 100; line++) void writer.write(Buffer.from('a,b\n'));
    const reader = (await fetch(follower.url)).body.getReader();
    expect(Buffer.from((await reader.read()).value).toString()).toMatch(/^a,b\n/);
    await writer.close();
    expect(flush.mock.calls.length).toBeLessThan(50);
  });
});
