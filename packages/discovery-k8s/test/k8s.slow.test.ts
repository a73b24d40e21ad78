import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Discovery, DiscoveryChange } from '@raft/core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Kubernetes, startKubernetes, whyNoKubernetes } from '../../../tooling/services/kubernetes.mjs';
import { idleWatchTest } from '../../../tooling/vitest/idle-watch.ts';
import { watchLatency } from '../../../tooling/vitest/watch-latency.ts';
import { type K8sDiscoveryOptions, k8sDiscovery } from '../src/index.js';

const missing = await whyNoKubernetes();

function changesOf(discovery: Discovery): () => Promise<DiscoveryChange | undefined> {
  const changes = discovery.watch()[Symbol.asyncIterator]();
  return async () => (await changes.next()).value;
}

describe.skipIf(missing !== undefined)('with a real API server', () => {
  let api: Kubernetes;
  /** Of a service account with the rights that docs/guides/discovery.md lists. */
  let token: string;
  let kubeconfig: string;

  async function started(options: K8sDiscoveryOptions = {}): Promise<Discovery> {
    const discovery = k8sDiscovery({ kubeconfig, ...options });
    onTestFinished(() => discovery.stop());
    await discovery.start();
    return discovery;
  }

  beforeAll(async () => {
    api = await startKubernetes();
    const metadata = { name: 'raft' };
    const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
    const rules = [
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
      { apiGroups: [''], resources: ['configmaps'], resourceNames: ['record'], verbs: ['get', 'patch'] },
    ];
    await api.call('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata });
    await api.call('POST', `${rbac}/roles`, { metadata, rules });
    const subjects = [{ kind: 'ServiceAccount', name: 'raft' }];
    await api.call('POST', `${rbac}/rolebindings`, { metadata, subjects, roleRef: { kind: 'Role', name: 'raft' } });
    token = await api.tokenOf('raft');
    kubeconfig = api.kubeconfigFor({ token });
    const probe = k8sDiscovery({ kubeconfig });
    await vi.waitFor(() => probe.start(), { timeout: 60_000 });
    await probe.stop();
  }, 180_000);
  afterAll(() => api.stop());

  it('the pods of the service are the nodes, ready or not, and changes are reported at once', async () => {
    const [first, second] = [0, 1].map((n) => ({ name: `raft-${n}`, ip: `10.0.0.${n + 1}` }));
    await api.serve('raft', [first!]);
    const discovery = await started();
    expect(await discovery.getNodes()).toEqual([{ id: 'raft-0', address: '10.0.0.1', port: 7_000 }]);
    const next = changesOf(discovery);
    expect(await next()).toMatchObject({ type: 'added', node: { id: 'raft-0' } });
    await api.serve('raft', [first!, second!]);
    expect(await next()).toMatchObject({ type: 'added', node: { id: 'raft-1' } });
    await api.serve('raft', [{ name: 'raft-0', ip: '10.0.0.9' }, second!]);
    expect(await next()).toMatchObject({ type: 'updated', node: { address: '10.0.0.9' } });
    await api.serve('raft', [second!]);
    expect(await next()).toMatchObject({ type: 'removed', node: { id: 'raft-0' } });
    await discovery.stop();
    expect(await next()).toBe(undefined);
  });

  idleWatchTest(async (logger) => {
    await api.serve('calm', [{ name: 'calm-0', ip: '10.0.0.1' }]);
    return { watcher: k8sDiscovery({ kubeconfig, serviceName: 'calm', logger }), leave: () => api.serve('calm', []) };
  });

  it('a watch reports a new pod long before the next refresh', async () => {
    const discovery = await started({ serviceName: 'quick' });
    const appear = () => api.serve('quick', [{ name: 'quick-0', ip: '10.0.0.1' }]).then(() => undefined);
    expect(await watchLatency('Kubernetes', discovery, appear)).toBeLessThan(15_000);
  });

  it.each([
    ['10.0.0.2', '10.0.0.1'],
    ['127.0.0.1', '10.0.0.1'],
    ['::1', '10.0.0.1'],
    ['fd00::2', 'fd00::1'],
  ])('in a dual-stack service, a node at %s finds its peer at %s', async (address, expected) => {
    await api.serve('dual', [{ name: 'dual-0', ip: '10.0.0.1' }]);
    await api.serve('dual', [{ name: 'dual-0', ip: 'fd00::1' }], { addressType: 'IPv6' });
    const discovery = await started({ serviceName: 'dual' });
    await discovery.register({ id: 'dual-1', address, port: 7_000 });
    expect(await discovery.getNodes()).toEqual([{ id: 'dual-0', address: expected, port: 7_000 }]);
  });

  it('an IPv6 service is used by a node on a wildcard address', async () => {
    await api.serve('six', [{ name: 'six-0', ip: 'fd00::1' }], { addressType: 'IPv6' });
    const discovery = await started({ serviceName: 'six' });
    await discovery.register({ id: 'six-0', address: '::1', port: 7_000 });
    expect(await discovery.getNodes()).toMatchObject([{ id: 'six-0', address: 'fd00::1' }]);
  });

  it.each([
    [{ serviceName: 'misspelt' }, "it has no EndpointSlice; check the Service's name"],
    [{ serviceName: 'ports', portName: 'peer' }, "it has no port named 'peer' (its ports: 'http', 'raft')"],
    [{ serviceName: 'idle' }, 'check that the pods are running'],
  ])('%o finds nobody, and says what to check', async (options, advice) => {
    await api.serve('ports', [{ name: 'ports-0', ip: '10.0.0.1' }]);
    await api.serve('idle', []);
    const discovery = await started(options);
    expect(await discovery.getNodes()).toEqual([]);
    const where = `the Service default/${options.serviceName}`;
    expect(discovery.describe?.()).toEqual({ where, advice: expect.stringContaining(advice) });
  });

  it('a token without rights, or a wrong one, gives a clear error', async () => {
    await expect(started({ namespace: 'elsewhere' })).rejects.toThrow(
      /403 Forbidden: .* in the namespace "elsewhere"$/,
    );
    await expect(started({ kubeconfig: api.kubeconfigFor({ token: 'wrong' }) })).rejects.toThrow(/401 Unauthorized/);
  });

  it('a tokenFile is read relative to the kubeconfig, and again after a rotation', async () => {
    const file = join(api.server.folder, 'token');
    writeFileSync(file, `${token}\n`);
    const discovery = await started({ kubeconfig: api.kubeconfigFor({ tokenFile: 'token' }), serviceName: 'rotated' });
    const added = changesOf(discovery)();
    await api.serve('rotated', [{ name: 'rotated-0', ip: '10.0.0.1' }]);
    expect(await added).toMatchObject({ node: { id: 'rotated-0' } });
    writeFileSync(file, 'revoked');
    await expect(discovery.getNodes()).rejects.toThrow(/401/);
  });

  it('the bootstrap record is kept in a ConfigMap, which must exist', async () => {
    const { bootstrapRecord: record } = await started({ bootstrapRecord: 'record' });
    await expect(record?.read()).rejects.toThrow(/404 Not Found: configmaps "record" not found/);
    await api.call('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'record' } });
    expect(await record?.read()).toBe(null);
    await record?.write('uuid');
    expect(await record?.read()).toBe('uuid');
  });
});
