import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Discovery, DiscoveryChange } from '@raft/core';
import { createAuthority, issueCertificate } from '@raft/security';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { holdTimeouts } from '../../../tooling/vitest/timeouts.ts';
import { type K8sDiscoveryOptions, k8sDiscovery } from '../src/index.js';

function changesOf(discovery: Discovery): () => Promise<DiscoveryChange | undefined> {
  const changes = discovery.watch()[Symbol.asyncIterator]();
  return async () => (await changes.next()).value;
}

/** For what a real API server cannot be made to do. */
async function discoveryAt(
  server: Server,
  options: K8sDiscoveryOptions = {},
  more: (port: number) => object = () => ({}),
): Promise<Discovery> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const folder = mkdtempSync(join(tmpdir(), 'raft-k8s-'));
  const kubeconfig = join(folder, 'config');
  const { port } = server.address() as AddressInfo;
  const cluster = { server: `http://127.0.0.1:${port}`, 'insecure-skip-tls-verify': true, ...more(port) };
  const contexts = [{ name: 'stub', context: { cluster: 'stub', user: 'stub' } }];
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      'current-context': 'stub',
      contexts,
      clusters: [{ name: 'stub', cluster }],
      users: [{ name: 'stub', user: {} }],
    }),
  );
  const discovery = k8sDiscovery({ kubeconfig, ...options });
  onTestFinished(async () => {
    await discovery.stop();
    server.close();
    rmSync(folder, { recursive: true });
  });
  return discovery;
}

it.for(['http', 'https'])('disconnects from an %s server that does not respond', async (scheme) => {
  const sockets: Socket[] = [];
  const silent = createServer((socket) => sockets.push(socket.on('error', () => {}).resume()));
  const discovery = await discoveryAt(silent, { timeoutMs: 300 }, (port) => ({
    server: `${scheme}://127.0.0.1:${port}`,
  }));
  holdTimeouts();
  void once(silent, 'connection').then(() => vi.advanceTimersByTime(300));
  await expect(discovery.start()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
  await expect.poll(() => sockets.map(({ closed }) => closed)).toEqual([true]);
});

it.for(['no response', 'a bookmark'])('leaves no socket after a stop during a watch with %s', async (answer) => {
  const sockets: Socket[] = [];
  const watched = Promise.withResolvers<void>();
  const server = createHttpServer((request, response) => {
    if (!request.url?.includes('watch=true')) return void response.end('{"items":[]}');
    if (answer === 'a bookmark') response.write('{"type":"BOOKMARK"}\n', () => watched.resolve());
    else watched.resolve();
  }).on('connection', (socket) => sockets.push(socket));
  const discovery = await discoveryAt(server);
  await discovery.start();
  void changesOf(discovery)();
  await watched.promise;
  await discovery.stop();
  await expect.poll(() => sockets.filter(({ closed }) => !closed)).toEqual([]);
});

it('reads a certificate file again for each request', async () => {
  const [former, authority] = [await createAuthority(), await createAuthority()];
  const file = join(newFolder(), 'ca.pem');
  const credentials = await issueCertificate({ authority, nodeId: 'server', hosts: ['127.0.0.1'] });
  const server = createHttpsServer(credentials, (_, response) => response.end('{"items":[]}'));
  const discovery = await discoveryAt(server, { watch: false }, (port) => ({
    server: `https://127.0.0.1:${port}`,
    'insecure-skip-tls-verify': false,
    'certificate-authority': file,
  }));
  writeFileSync(file, former.cert);
  await expect(discovery.start()).rejects.toThrow(/127\.0\.0\.1.*certificate/);
  writeFileSync(file, authority.cert);
  await discovery.start();
});

it('lists again after a watch from an expired version', async () => {
  let endpoints: object[] = [];
  const server = createHttpServer((request, response) => {
    const slice = { addressType: 'IPv4', ports: [{ port: 7_000 }], endpoints };
    const isWatch = request.url?.includes('watch=true');
    if (isWatch) endpoints = [{ hostname: 'late', addresses: ['10.0.0.1'] }];
    const body = isWatch ? { type: 'ERROR', object: { kind: 'Status', code: 410 } } : { items: [slice] };
    response.writeHead(200, { 'Content-Type': 'application/json' }).end(`${JSON.stringify(body)}\n`);
  });
  const discovery = await discoveryAt(server);
  await discovery.start();
  expect(await changesOf(discovery)()).toMatchObject({ type: 'added', node: { id: 'late' } });
});

it('lists pods in any condition, and reports one that has only an address of the other family', async () => {
  const slice = (addressType: string, endpoints: object[]) => ({ addressType, ports: [{ port: 7_000 }], endpoints });
  const conditions = { ready: false, serving: false, terminating: true };
  const items = [slice('IPv4', [{ hostname: 'a', addresses: ['10.0.0.1'], conditions }])];
  const discovery = await discoveryAt(
    createHttpServer((_, response) =>
      response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify({ items })),
    ),
  );
  await discovery.start();
  items.push(slice('IPv6', [{ hostname: 'b', addresses: ['fd00::2'] }]));
  expect(await discovery.getNodes()).toMatchObject([{ id: 'a' }]);
  expect(discovery.describe?.().incomplete).toContain('b has no IPv4 address');
  items.push(slice('IPv4', [{ hostname: 'b', addresses: ['10.0.0.2'] }]));
  expect(await discovery.getNodes()).toHaveLength(2);
  expect(discovery.describe?.().incomplete).toBeUndefined();
});

it.for(['api.test:6443', 'https://api.test:6443?timeout=5s', 'https://api.test:6443#a'])(
  'rejects the server %s',
  async (server) => {
    const unused = createServer();
    onTestFinished(() => void unused.close());
    await expect(discoveryAt(unused, {}, () => ({ server }))).rejects.toThrow(
      'must be a URL such as https://host:6443',
    );
  },
);
