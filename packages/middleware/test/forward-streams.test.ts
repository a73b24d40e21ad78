import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { Agent, createServer, request } from 'node:http';
import https from 'node:https';
import { createServer as createTcpServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';
import { setImmediate as turn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAuthority, issueCertificate } from '../../security/src/index.js';
import { forward, nodeRequest, readJson, requireLeader } from '../src/index.js';
import { frameworks } from './support/frameworks.js';
import { listen, nodeIn, open } from './support/http.js';

async function started(server) {
  const listening = await listen(server);
  onTestFinished(async () => void (await listening.close()));
  return listening;
}

const serve = (listener) => started(createServer(listener));
const options = { nodeId: 'b', timeoutMs: 60_000 };
const send = ({ url }, init = {}) => forward(new Request('http://shop.test/', init), url, options);
const fixture = (name, ...args) =>
  promisify(execFile)(process.execPath, ['--expose-gc', new URL(`support/${name}`, import.meta.url).pathname, ...args]);

describe.each(Object.entries(frameworks))('under %s', (_, start) => {
  async function followerOf({ url }) {
    const follower = await start(requireLeader(nodeIn('follower'), { mode: 'forward', urlOf: () => url }), null, '');
    onTestFinished(() => follower.close());
    return follower;
  }

  it('the leader gets each part of an upload before the client sends the next', async () => {
    const server = createServer();
    const { port } = await followerOf(await started(server));
    const sent = request({ host: '127.0.0.1', port, method: 'POST', path: '/files', agent: false });
    sent.write('one');
    const [message, response] = await once(server, 'request');
    expect(String(await once(message, 'data'))).toBe('one');
    sent.end('two');
    expect(String(await once(message, 'data'))).toBe('two');
    response.end('stored');
    expect(await text((await once(sent, 'response'))[0])).toBe('stored');
  });

  it.each(['keep-alive', 'close'])(
    "the leader's early 413 with Connection: %s reaches the client",
    async (connection) => {
      const leader = await serve((_, response) => response.writeHead(413, { connection }).end('too large'));
      const { port } = await followerOf(leader);
      const agent = new Agent({ keepAlive: true });
      onTestFinished(() => agent.destroy());
      const body = Buffer.alloc(8 * 1024 * 1024);
      for (let round = 0; round < 3; round++) {
        const sent = request({ host: '127.0.0.1', port, method: 'POST', path: '/files', agent }).end(body);
        const [[response]] = await Promise.all([once(sent, 'response'), once(sent, 'finish')]);
        expect([response.statusCode, await text(response)]).toEqual([413, 'too large']);
      }
    },
  );

  it("a client that leaves a stream ends the leader's response", async () => {
    const server = createServer((_, response) => response.write('first'));
    const follower = await followerOf(await started(server));
    const [[, ofLeader], response] = await Promise.all([once(server, 'request'), open(follower, { path: '/events' })]);
    response.destroy();
    await once(ofLeader, 'close');
    expect(ofLeader.writableFinished).toBe(false);
  });
});

it.each(['node', 'hono'])('a follower on %s does not keep an upload in memory', async (adapter) => {
  const { stdout } = await fixture('large-upload.mjs', adapter);
  const { received, held } = JSON.parse(stdout);
  expect(received).toBe(128 * 2 ** 20);
  expect(held).toBeLessThan(32 * 2 ** 20);
});

it('a response that has arrived is read although the next write fails', async () => {
  const server = createTcpServer();
  const { readable: body, writable } = new TransformStream();
  const writer = writable.getWriter();
  void writer.write(Buffer.from('one'));
  const outcome = send(await started(server), { method: 'POST', body, duplex: 'half' });
  const [socket] = await once(server, 'connection');
  await once(socket, 'data');
  // All in one turn, so that the follower writes before it reads.
  socket.write('HTTP/1.1 413 Too Large\r\nContent-Length: 2\r\n\r\nno');
  socket.resetAndDestroy();
  void writer.write(Buffer.from('two'));
  const response = await outcome;
  expect([response.status, await response.text()]).toEqual([413, 'no']);
});

describe('a stream of the leader', () => {
  async function stream() {
    const server = createServer((_, response) => response.flushHeaders());
    const leader = await started(server);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const aborter = new AbortController();
    const asked = new Request('http://shop.test/', { signal: aborter.signal });
    const [[, source], { body }] = await Promise.all([once(server, 'request'), forward(asked, leader.url, options)]);
    const reader = body.getReader();
    return { source, aborter, asked, next: async () => String(Buffer.from((await reader.read()).value)) };
  }

  it('lasts while it sends, and is cut off after five minutes of silence', async () => {
    const { source, next } = await stream();
    for (const piece of ['one', 'two', 'three']) {
      vi.advanceTimersByTime(299_000);
      source.write(piece);
      expect(await next()).toBe(piece);
    }
    const last = next();
    vi.advanceTimersByTime(300_000);
    await expect(last).rejects.toThrow('has sent nothing');
    await once(source, 'close');
  });

  it('is not cut off because its client reads nothing', async () => {
    const { source, next } = await stream();
    await new Promise((written) => source.write('one', written));
    await turn();
    await turn();
    vi.advanceTimersByTime(900_000);
    expect(await next()).toBe('one');
    source.write('two');
    expect(await next()).toBe('two');
  });

  it.each(['source', 'request'])('fails, and does not end in good order, if its %s is broken off', async (side) => {
    const { source, aborter, next } = await stream();
    const last = next();
    if (side === 'source') source.destroy();
    else aborter.abort();
    await expect(last).rejects.toThrow('aborted');
  });
});

describe('a write', () => {
  it.each([
    ['longer', '2'],
    ['shorter', '20'],
  ])('whose body is %s than its Content-Length does not arrive whole', async (_, length) => {
    const bodies = [];
    const leader = await serve(async (message, response) =>
      response.end(void bodies.push(await text(message).catch(() => null))),
    );
    const init = { method: 'POST', body: 'four', headers: { 'content-length': length } };
    await expect(send(leader, init)).rejects.toMatchObject({ code: 'RAFT_CONNECTION_FAILED' });
    expect(bodies.filter((body) => body !== null)).toEqual([]);
  });

  it('is sent once, and is in doubt, if the leader closes a reused connection', async () => {
    let requests = 0;
    const leader = await serve(({ socket }, response) => (++requests === 1 ? response.end() : socket.destroy()));
    await (await send(leader)).text();
    await expect(send(leader, { method: 'PUT', body: 'a' })).rejects.toMatchObject({ indeterminate: true });
    expect(requests).toBe(2);
  });

  it.each(['before', 'just after'])('avoids an idle connection that the leader closes %s the call', async (when) => {
    const sockets = [];
    const leader = await serve(({ socket }, response) => response.end(String(sockets.push(socket))));
    const read = async () => (await send(leader)).text();
    await Promise.all([read(), read()]);
    // The third request shows which of the two connections is next.
    await read();
    await turn();
    if (when === 'before') sockets[2].destroy();
    else setImmediate(() => sockets[2].destroy());
    expect(await (await send(leader, { method: 'PUT', body: 'a' })).text()).toBe('4');
  });

  it('is in doubt after its timeout', async () => {
    const server = createServer();
    const leader = await started(server);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const outcome = send(leader, { method: 'POST' });
    await once(server, 'request');
    vi.advanceTimersByTime(options.timeoutMs);
    await expect(outcome).rejects.toMatchObject({ indeterminate: true });
  });

  it('is retryable if no connection is open after ten seconds', async () => {
    const server = createTcpServer((socket) => socket.resume());
    const { port } = await started(server);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const outcome = send({ url: `https://127.0.0.1:${port}` }, { method: 'POST' });
    await once(server, 'connection');
    vi.advanceTimersByTime(10_000);
    await expect(outcome).rejects.toMatchObject({ retryable: true, message: expect.stringContaining('ETIMEDOUT') });
  });

  it('is not forwarded once readJson has read it', async () => {
    const leader = await serve((_, response) => response.end('forwarded'));
    const follower = await serve(async (message, response) => {
      const asked = nodeRequest(message, response);
      await readJson(asked);
      response.end(
        await forward(asked, leader.url, options).then(
          (one) => one.text(),
          (error) => error.details.reason,
        ),
      );
    });
    expect(await text(await open(follower, { body: '[1]' }))).toBe('already-read');
    expect(await text(await open(follower))).toBe('forwarded');
  });
});

describe('a connection to the leader', () => {
  async function connectionsFor(requests, { keepAliveTimeout = 5_000, status = 200, method = 'GET' }) {
    let connections = 0;
    const server = createServer({ keepAliveTimeout }, (_, response) =>
      response.writeHead(status, { 'content-length': 0 }).end(),
    );
    const leader = await started(server.on('connection', () => connections++));
    for (let n = 0; n < requests; n++) {
      const response = await send(leader, { method });
      expect([response.status, await response.text()]).toEqual([status, '']);
      await turn();
    }
    return connections;
  }

  it.each([{ method: 'HEAD' }, { status: 204 }, { status: 304 }, { status: 407 }])(
    'is reused after %j',
    async (kind) => {
      expect(await connectionsFor(3, kind)).toBe(1);
    },
  );

  it('is not reused if the leader is about to close it', async () => {
    expect(await connectionsFor(3, { keepAliveTimeout: 1_000 })).toBe(3);
  });

  it('keeps no process alive', async () => {
    const { url } = await serve((_, response) => response.end('done'));
    expect(JSON.parse((await fixture('one-request.mjs', url)).stdout)).toEqual([]);
  });

  it.runIf(
    Object.values(networkInterfaces())
      .flat()
      .some(({ address }) => address === '::1'),
  )('can use IPv6', async () => {
    const server = createServer(({ headers }, response) => response.end(headers.host));
    await once(server.listen(0, '::1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    const host = `[::1]:${server.address().port}`;
    expect(await (await send({ url: `http://${host}` })).text()).toBe(host);
  });

  it("has the certificates of Node's global agent", async () => {
    const authority = await createAuthority();
    const { cert, key } = await issueCertificate({ authority, nodeId: 'a', hosts: ['127.0.0.1'] });
    const tls = { ca: authority.cert, cert, key };
    const { port } = await started(
      https.createServer({ ...tls, requestCert: true }, (_, response) => response.end('ok')),
    );
    const leader = { url: `https://127.0.0.1:${port}` };
    await expect(send(leader)).rejects.toMatchObject({ retryable: true });
    const { options: usual } = https.globalAgent;
    https.globalAgent.options = { ...usual, ...tls };
    onTestFinished(() => void Object.assign(https.globalAgent, { options: usual }));
    expect(await (await send(leader)).text()).toBe('ok');
  });
});

describe("the leader's response", () => {
  it.each([
    ['gzip', gzipSync],
    ['deflate', deflateSync],
    ['br', brotliCompressSync],
  ])('is decompressed if it has %s nevertheless', async (encoding, compress) => {
    const leader = await serve((_, response) =>
      response.setHeader('content-encoding', encoding).end(compress('words')),
    );
    for (const [method, expected] of Object.entries({ GET: 'words', HEAD: '' })) {
      const response = await send(leader, { method });
      const framing = ['content-encoding', 'content-length'].filter((name) => response.headers.has(name));
      expect([await response.text(), framing]).toEqual([expected, []]);
    }
  });

  it('keeps repeated headers, and loses those of the connection', async () => {
    const given = { 'set-cookie': ['a=1', 'b=2'], link: ['<a>', '<b>'], connection: 'X-Hop', 'x-hop': '1' };
    const { headers } = await send(await serve((_, response) => response.writeHead(200, given).end()));
    expect([headers.getSetCookie(), headers.get('link')]).toEqual([['a=1', 'b=2'], '<a>, <b>']);
    expect([...new Set(headers.keys())]).toEqual(['date', 'link', 'set-cookie']);
  });

  it.each(['101 Switching\r\nConnection: upgrade\r\nUpgrade: a', '700 Odd\r\nContent-Length: 0'])(
    'counts as none with the status %j',
    async (head) => {
      const server = createTcpServer((socket) => socket.once('data', () => socket.end(`HTTP/1.1 ${head}\r\n\r\n`)));
      await expect(send(await started(server), { method: 'POST' })).rejects.toMatchObject({ indeterminate: true });
    },
  );
});
