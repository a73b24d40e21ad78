import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { type AdminServerOptions, adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { accessControl, tlsFiles } from '@raft/security';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { endpointUrl } from '../src/connection/endpoint.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-cli-'));
const applied: unknown[] = [];
const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  stateMachine: {
    apply: ({ command }: { command: unknown }) => applied.push(command),
    snapshot: () => [],
    restore: () => {},
  },
});
beforeAll(async () => {
  await node.start();
  await node.barrier();
});
afterAll(async () => {
  await node.stop({ graceful: false });
  rmSync(folder, { recursive: true });
});

/** Starts an admin API, and returns its HOST:PORT. */
async function serve(options: AdminServerOptions = {}): Promise<string> {
  const server = adminServer(node, { ...options, port: 0 });
  await server.start();
  onTestFinished(() => server.stop({ timeoutMs: 0 }));
  return new URL(server.url).host;
}

it.each([
  ['node-1', 'http://node-1:8080'],
  ['node-1:80', 'http://node-1'],
  ['node-1:9000/raft/', 'http://node-1:9000/raft'],
  ['::1', 'http://[::1]:8080'],
  ['[::1]:9000', 'http://[::1]:9000'],
  ['HTTPS://Node-1/', 'https://node-1'],
])('the endpoint %s is %s', (text, url) => {
  expect(endpointUrl(text, false)).toBe(url);
});

it.each(['8080', ':8080', 'a:b', 'tcp://a:1', 'http:/a', 'a:1?x=1', 'http://me:secret@a'])(
  'the endpoint %s is rejected',
  (text) => {
    expect(() => endpointUrl(text, false)).toThrow(/must be HOST:PORT|set RAFT_TOKEN/);
  },
);

it.each(['/consensus', '/', '/api/raft'])(
  'a node with the prefix %s is found with and without it',
  async (pathPrefix) => {
    const host = await serve({ pathPrefix });
    for (const endpoint of [
      host,
      `http://${host}`,
      `http://${host}/`,
      host + pathPrefix,
      `http://${host}${pathPrefix}`,
    ]) {
      expect(await raft(['leader', '-e', endpoint])).toEqual({ code: 0, out: 'a\n', notes: '' });
    }
    expect((await raft(['leader', '-e', `${host}/other`])).code).toBe(1);
  },
);

it('apply sends a type with a payload, or any whole command', async () => {
  const env = { RAFT_ENDPOINT: await serve() };
  for (const args of [
    ['add', '5'],
    ['add', 'five'],
    ['[1,2]'],
    ['{"op":1}'],
    ['--raw', 'SET x 1'],
    ['--raw', '5'],
    ['--raw', '"5"'],
  ]) {
    await raft(['apply', ...args], env);
  }
  expect(applied).toEqual([
    { type: 'add', payload: 5 },
    { type: 'add', payload: 'five' },
    [1, 2],
    { op: 1 },
    'SET x 1',
    5,
    '5',
  ]);
});

it('a client certificate from certs issue works as flags, variables and a context', async () => {
  const certs = (...args: string[]) => raft(['certs', ...args, '--dir', folder]);
  const file = (name: string): string => join(folder, name);
  await certs('init');
  await Promise.all([certs('issue', 'a', '127.0.0.1'), certs('issue', 'alice', '--role', 'read')]);
  expect((await certs('issue', '../bob')).notes).toContain('must be 1 to 128');
  expect((await certs('renew', '../a')).notes).toContain('must be 1 to 128');
  const credentials = tlsFiles({
    certFile: file('a.crt'),
    keyFile: file('a.key'),
    caFile: file('ca.crt'),
    checkIntervalMs: 0,
  });
  const host = await serve({ tls: { credentials }, access: accessControl() });
  const cacert = file('ca.crt');
  const cert = file('alice.crt');
  const key = file('alice.key');
  const flags = ['-e', host, '--cacert', cacert, '--cert', relative('.', cert), '--key', key];
  const found = { code: 0, out: 'a\n' };

  expect(await raft(['leader', ...flags])).toMatchObject(found);
  expect((await raft(['snapshot', ...flags])).notes).toContain("'client:alice' has the role read");
  expect(
    await raft(['leader'], { RAFT_ENDPOINT: host, RAFT_CACERT: cacert, RAFT_CERT: cert, RAFT_KEY: key }),
  ).toMatchObject(found);
  const home = { XDG_CONFIG_HOME: folder };
  expect(JSON.parse((await raft(['context', 'add', 'x', ...flags, '-o', 'json'], home)).out).data).toMatchObject({
    cert,
  });
  expect(await raft(['leader'], home)).toMatchObject(found);

  const notesOf = async (...args: string[]) => (await raft(['leader', ...args], home)).notes;
  expect(await notesOf('-e', `https://${host}`)).toContain('its authority with --cacert');
  expect(await notesOf('-e', host)).toContain('if it uses TLS');
  expect(await notesOf('-e', host, '--cacert', cacert)).toContain('pass --cert and --key');
  expect(await notesOf('-e', `http://${host}`, '--cacert', cacert)).toContain('need TLS');
  expect(await notesOf('-e', host, '--key', key)).toContain('pass --cert');
  expect(await notesOf('-e', await serve(), '--cacert', cacert)).toContain('does not use TLS');
});

it('an endpoint that never responds is passed over and left, and the change is sent once', async () => {
  const sockets = [];
  const silent = createServer((socket) => sockets.push(socket.resume()));
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  // The TLS handshake never ends, so the dial is still pending when the command is done.
  const endpoints = [`https://127.0.0.1:${silent.address().port}`, await serve(), await serve()];
  const before = applied.length;
  const { code, notes } = await raft(['apply', 'once', '--timeout', '10m'], { RAFT_ENDPOINT: endpoints.join() });
  expect({ code, notes }).toEqual({ code: 0, notes: expect.stringContaining(`${endpoints[0]}: no response yet`) });
  expect(applied.slice(before)).toEqual([{ type: 'once' }]);
  await expect.poll(() => sockets.map(({ destroyed }) => destroyed), { timeout: 5_000 }).toEqual([true]);
});
