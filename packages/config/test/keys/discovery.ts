import type { Config, DiscoveryConfig } from '@raft/config';
import { MemoryRegistry, memoryDiscovery } from '@raft/core';
import { expect } from 'vitest';
import { after, Cluster, until } from '../support/cluster.js';
import { fileWith } from '../support/files.js';
import { outcomeOf } from '../support/outcome.js';
import { listener, registryWith } from '../support/registries.js';
import { handedOn, type Observation, type Observations, readsSecret, shownBy } from './observation.js';

const nobody = JSON.stringify([]);
const self = { id: 'a', address: '10.0.0.1', port: 7_000 };

/** The requests to Kubernetes, and the port of the one discovered node. */
async function askedOfKubernetes(keys: DiscoveryConfig): Promise<{ readonly asked: string; readonly port: number }> {
  const ports = [
    { name: 'raft', port: 7_000 },
    { name: 'peers', port: 7_100 },
  ];
  const slice = { metadata: {}, addressType: 'IPv4', ports, endpoints: [{ addresses: ['10.0.0.2'], hostname: 'b' }] };
  const list = { kind: 'EndpointSliceList', apiVersion: 'discovery.k8s.io/v1', metadata: {}, items: [slice] };
  const api = await listener(JSON.stringify(list));
  const kubeconfig = fileWith(
    JSON.stringify({
      'current-context': 'here',
      contexts: [{ name: 'here', context: { cluster: 'here', user: 'me' } }],
      clusters: [{ name: 'here', cluster: { server: api.url, 'insecure-skip-tls-verify': true } }],
      users: [{ name: 'me', user: {} }],
    }),
  );
  const registry = await registryWith({ type: 'kubernetes', kubeconfig, ...keys });
  await registry.start();
  const [found] = await registry.getNodes();
  return { asked: api.asked.join('\n'), port: found?.port ?? 0 };
}

/** The requests to Consul while a node registers and watches. */
async function askedOfConsul(keys: DiscoveryConfig): Promise<string> {
  const consul = await listener(nobody, { 'x-consul-index': '7' });
  const registry = await registryWith({ type: 'consul', endpoints: [consul.url], ...keys });
  await registry.start();
  await registry.register(self);
  const changes = registry.watch()[Symbol.asyncIterator]();
  const next = changes.next();
  await expect.poll(() => consul.asked.length, { timeout: 30_000 }).toBeGreaterThan(3);
  await registry.stop();
  await next;
  return consul.asked.join('\\n');
}

const asks = (says: string, keys: DiscoveryConfig, expected: string): Observation => [
  says,
  async () => expect(await askedOfConsul(keys)).toContain(expected),
];

const real = (title: string): Observation => shownBy(['config/test/discovery.slow.test.ts', title]);
const found = real('nodes discover each other and bootstrap one cluster');

const secured = shownBy([
  'config/test/discovery-tls.slow.test.ts',
  'a registry that requires certificates is reached with the configured files',
]);

/** Nodes `a` to `d` in one registry, after `d` has stopped. */
async function shrunk(keys: DiscoveryConfig) {
  const registry = new MemoryRegistry();
  const cluster = new Cluster({ discovery: { type: 'dns', ...keys }, bootstrap_expect: 4 });
  const add = (node_id: string, bind_port: number) =>
    cluster.add({ node_id, bind_port }, { discovery: memoryDiscovery({ registry }) });
  const [a, , , d] = await Promise.all(['a', 'b', 'c', 'd'].map((id, i) => add(id, i + 1)));
  await cluster.leader();
  await after(1_000);
  await d!.stop();
  return { a: a!, add };
}

export const discovery: Observations<DiscoveryConfig> = {
  type: found,
  endpoints: found,
  namespace: real('nodes of another namespace are not found'),
  username: real('a user has to be known to the server'),
  password_file: readsSecret,
  password: real('a user has to be known to the server'),
  record_type: handedOn(
    { discovery: { type: 'dns', record_type: 'AAAA' } },
    ['discovery.dns.recordType', 'AAAA'],
    ['discovery-dns/test/dns.slow.test.ts', 'address records give nodes whose id is the address'],
  ),
  service_name: asks('the nodes are registered under it', { service_name: 'orders' }, '/v1/health/service/orders'),
  token_file: readsSecret,
  token: asks('Consul is shown it', { token: 'hunter2' }, '"x-consul-token":"hunter2"'),
  datacenter: asks('Consul is asked about it', { datacenter: 'east' }, 'dc=east'),
  ttl: asks('registrations last so long', { ttl: '7s' }, '7000ms'),
  refresh_interval: asks('a look at the registry takes no longer', { refresh_interval: '7s' }, 'wait=7000ms'),
  enable_watch: [
    'changes are told by the registry',
    async () => {
      expect(await askedOfConsul({})).toContain('index=7');
      expect(await askedOfConsul({ enable_watch: false, refresh_interval: 20 })).not.toContain('index=7');
    },
  ],
  timeout: [
    'a registry that does not answer is given up',
    async () => {
      const silent = await listener(null);
      const registry = await registryWith(
        { type: 'consul', endpoints: [silent.url], timeout: 50 },
        { enable_retry: false },
      );
      expect(await outcomeOf(registry.start())).toBe('RAFT_DISCOVERY_UNAVAILABLE');
    },
  ],
  label_selector: [
    'only slices with these labels are asked for',
    async () => {
      const { asked } = await askedOfKubernetes({ label_selector: 'track=stable' });
      expect(decodeURIComponent(asked)).toContain('service-name=raft,track=stable');
    },
  ],
  port_name: [
    'nodes are found at the port of that name',
    async () => {
      expect((await askedOfKubernetes({})).port).toBe(7_000);
      expect((await askedOfKubernetes({ port_name: 'peers' })).port).toBe(7_100);
    },
  ],
  kubeconfig: [
    'the API server is the one that it names',
    async () =>
      expect((await askedOfKubernetes({ namespace: 'apps' })).asked).toContain('/namespaces/apps/endpointslices'),
  ],
  ca_file: secured,
  cert_file: secured,
  key_file: secured,
  bootstrap_record: [
    'the node reads and writes this ConfigMap',
    async () => {
      const kubeconfig = fileWith('{}');
      const registry = await registryWith({ type: 'kubernetes', kubeconfig, bootstrap_record: 'formed' });
      expect(registry.bootstrapRecord?.name).toBe('the ConfigMap default/formed');
    },
  ],
  remove_unlisted_after: [
    'a member that has left the registry is removed',
    async () => {
      const { a } = await shrunk({ remove_unlisted_after: '20s' });
      await after(15_000);
      expect(a.clusterInfo().totalNodes).toBe(4);
      await until(() => a.clusterInfo().totalNodes === 3);
    },
  ],
  auto_rejoin: [
    'a removed node is added again',
    async () => {
      const { a, add } = await shrunk({ auto_rejoin: true });
      await a.removeNode('d');
      await add('d', 4);
      await until(() => a.clusterInfo().totalNodes === 4);
    },
  ],
  leave_on_stop: [
    'a member that stops is removed at once',
    async () => {
      const { a } = await shrunk({ leave_on_stop: true, auto_rejoin: true, remove_unlisted_after: '1h' });
      await until(() => a.clusterInfo().totalNodes === 3);
    },
  ],
  auto_join: [
    'a node without a cluster is added to the one that it finds',
    async () => {
      for (const auto_join of [true, false]) {
        const registry = new MemoryRegistry();
        const cluster = new Cluster({ discovery: { type: 'dns', auto_join } });
        const add = (config: Config) => cluster.add(config, { discovery: memoryDiscovery({ registry }) });
        await add({ node_id: 'a', bind_port: 1, peers: [{ id: 'a', address: 'memory', port: 1 }] });
        const leader = await cluster.leader();
        await add({ node_id: 'b', bind_port: 2 });
        if (auto_join) await until(() => leader.clusterInfo().totalNodes === 2);
        else await after(60_000);
        expect(leader.clusterInfo().totalNodes).toBe(auto_join ? 2 : 1);
      }
    },
  ],
};
