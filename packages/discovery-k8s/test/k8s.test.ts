import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { DiscoveryChange } from '@raft/core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runProgram, whyNoService } from '../../../tooling/services/index.mjs';
import { watchLatency } from '../../../tooling/vitest/watch-latency.ts';
import { k8sDiscovery } from '../src/index.js';
import { ApiServer } from './support/api-server.js';

let api: ApiServer;
beforeAll(async () => {
  api = await ApiServer.start();
}, 120_000);
afterAll(() => api.stop());

const missing = await whyNoService('kubectl');

it.skipIf(missing !== undefined)(
  'kubectl works with the fake API server',
  async () => {
    api.serve('kubectl-looks', [{ name: 'raft-0', ip: '10.0.0.1' }]);
    const common = ['--kubeconfig', api.kubeconfig, '--cache-dir', `${api.folder}/cache`, 'get', 'endpointslices'];
    expect(await runProgram('kubectl', [...common, '-o', 'name'])).toContain(
      'endpointslice.discovery.k8s.io/kubectl-looks-abc',
    );
  },
  120_000,
);

it('the pods of the service are the nodes, ready or not, and changes are reported at once', async () => {
  api.serve('raft', [{ name: 'raft-0', ip: '10.0.0.1' }]);
  const discovery = k8sDiscovery({ kubeconfig: api.kubeconfig });
  await discovery.start();
  expect(await discovery.getNodes()).toEqual([{ id: 'raft-0', address: '10.0.0.1', port: 7_000 }]);
  const changes = discovery.watch()[Symbol.asyncIterator]();
  const next = async (): Promise<DiscoveryChange> => (await changes.next()).value as DiscoveryChange;
  expect(await next()).toMatchObject({ type: 'added', node: { id: 'raft-0' } });
  const second = next();
  api.serve('raft', [
    { name: 'raft-0', ip: '10.0.0.1' },
    { name: 'raft-1', ip: '10.0.0.2' },
  ]);
  expect(await second).toMatchObject({ type: 'added', node: { id: 'raft-1' } });
  const moved = next();
  api.forget();
  api.serve('raft', [
    { name: 'raft-0', ip: '10.0.0.9' },
    { name: 'raft-1', ip: '10.0.0.2' },
  ]);
  expect(await moved).toMatchObject({ type: 'updated', node: { address: '10.0.0.9' } });
  await discovery.stop();
  expect((await changes.next()).done).toBe(true);
});

it('disconnects from a server that does not respond', async () => {
  const sockets: Socket[] = [];
  const silent = createServer((socket) => sockets.push(socket.on('error', () => {}).resume()));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  const kubeconfig = `${api.folder}/silent`;
  const { port } = silent.address() as AddressInfo;
  const text = readFileSync(api.kubeconfig, 'utf8').replace(/"server":"[^"]*"/, `"server":"https://127.0.0.1:${port}"`);
  writeFileSync(kubeconfig, text);
  const discovery = k8sDiscovery({ kubeconfig, timeoutMs: 300 });
  await expect(discovery.start()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
  await discovery.stop();
  await expect.poll(() => sockets.map(({ closed }) => closed)).toEqual([true]);
  silent.close();
});

it('a watch reports a new pod within two seconds', async () => {
  const discovery = k8sDiscovery({ kubeconfig: api.kubeconfig, serviceName: 'quick' });
  await discovery.start();
  const appear = async () => {
    api.serve('quick', [{ name: 'quick-0', ip: '10.0.0.1' }]);
    return undefined;
  };
  expect(await watchLatency('Kubernetes', discovery, appear)).toBeLessThan(2_000);
  await discovery.stop();
});

it('a service without pods has no nodes', async () => {
  api.serve('idle', []);
  const discovery = k8sDiscovery({ kubeconfig: api.kubeconfig, serviceName: 'idle' });
  await discovery.start();
  expect(await discovery.getNodes()).toEqual([]);
  await discovery.stop();
});

it('a wrong namespace gives a clear error', async () => {
  const discovery = k8sDiscovery({ kubeconfig: api.kubeconfig, namespace: 'elsewhere' });
  await expect(discovery.start()).rejects.toThrow(/request failed: 403 Forbidden: .* in the namespace "elsewhere"$/);
  await discovery.stop();
});

it('a wrong token gives a clear error', async () => {
  const kubeconfig = `${api.folder}/wrong`;
  writeFileSync(kubeconfig, readFileSync(api.kubeconfig, 'utf8').replace('a-token', 'another'));
  const discovery = k8sDiscovery({ kubeconfig });
  await expect(discovery.start()).rejects.toThrow(/401|Unauthorized/);
  await discovery.stop();
});
