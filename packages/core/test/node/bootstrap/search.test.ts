import { expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { isOwn } from '../../../src/discovery/own-registration.js';
import {
  type Discovery,
  MemoryRegistry,
  memoryDiscovery,
  memoryTransport,
  type Transport,
} from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

/** A registry that the nodes only read, like DNS and Kubernetes. */
const readOnly = (registry: MemoryRegistry): Discovery => ({
  ...memoryDiscovery({ registry }),
  register: async () => {},
});

const membersOn = (cluster: TestCluster, id: string) => cluster.node(id).configuration().configuration.members;

it('a node that finds too few others names the registry, in why() and once in its log', async () => {
  await using cluster = new TestCluster([]);
  const lines: Line[] = [];
  const describe = () => ({ where: 'the zone', advice: 'check the name' });
  const discovery = { ...readOnly(new MemoryRegistry()), describe };
  const node = await cluster.start('a', { discovery, bootstrapExpect: 3, logger: recordingLogger(lines) });
  const joining = await cluster.start('b', { discovery: readOnly(new MemoryRegistry()) });
  await after(5_000);
  expect(node.why()).toBe('a found 1 of 3 nodes in the zone: check the name.');
  expect(lines.filter(({ message }) => message.includes('found 1 of 3'))).toMatchObject([{ level: 'warn' }]);
  expect(joining.why()).toContain('b found no other node in the registry');
});

it("why() includes the registry's error", async () => {
  await using cluster = new TestCluster([]);
  const discovery = { ...readOnly(new MemoryRegistry()), start: () => Promise.reject(new Error('403 Forbidden')) };
  const node = await cluster.start('a', { discovery, bootstrapExpect: 3 });
  await after(100);
  expect(node.why()).toMatch(/waiting for the registry .*403 Forbidden/);
});

it('a node on a wildcard address joins only once the registry has its address, and follows changes of it', async () => {
  await using cluster = new TestCluster([], { stabilizationTimeMs: 100 });
  const registry = new MemoryRegistry();
  const at = (host: string) => memoryTransport({ network: cluster.network, host, port: 7 });
  registry.put({ id: 'a', address: '10.0.0.1', port: 7 });
  await cluster.start('a', { discovery: readOnly(registry), transport: at('10.0.0.1'), bootstrapExpect: 1 });
  await cluster.leader();
  const transport = { ...at('10.0.0.2'), address: () => ({ address: '127.0.0.1', port: 7 }) };
  const node = await cluster.start('b', { discovery: readOnly(registry), transport });
  await after(5_000);
  expect(membersOn(cluster, 'a')).toHaveLength(1);
  expect(node.why()).toContain('knows only a loopback address');
  for (const address of ['10.0.0.2', '10.0.0.3', '10.0.0.2']) {
    registry.put({ id: 'b', address, port: 7 });
    await until(() => membersOn(cluster, 'a')[1]?.address === address);
    if (address === '10.0.0.2') await until(() => cluster.node('a').configuration().configuration.voters.length === 2);
    await after(50);
  }
});

it('a node on the IPv6 wildcard address learns its IPv4 address from the registry', () => {
  expect(isOwn({ id: 'a', address: '::1', port: 7 }, { id: 'a', address: '10.0.0.1', port: 7 })).toBe(false);
});

it('if a registry only guesses node ids, the cluster forms with the ids that the nodes themselves report', async () => {
  await using cluster = new TestCluster([], { bootstrapExpect: 3 });
  const registry = new MemoryRegistry();
  const ids = ['a', 'b', 'c'];
  for (const id of ids) registry.put({ ...addressOf(id), id: `0-guess-${id}`, isIdGuessed: true });
  for (const id of ids) await cluster.start(id, { discovery: readOnly(registry) });
  await cluster.leader();
  await after(2_000);
  expect(membersOn(cluster, 'a')).toMatchObject(ids.map(addressOf));
  for (const id of ids) expect(cluster.node(id).why()).not.toContain('guess');
});

/** A transport that gives only a reason for a loss. */
function withoutCause(cluster: TestCluster, id: string, reword = (reason: string) => reason): Transport {
  const { address: host, port } = addressOf(id);
  const inner = memoryTransport({ network: cluster.network, host, port });
  return {
    ...inner,
    start: (context) =>
      inner.start({ ...context, onUnreachable: (peer, reason) => context.onUnreachable(peer, reword(reason)) }),
  };
}

it.each([
  ['the contract', (reason: string) => reason.replace(/address: (\w+)/, ': $1 is at this address')],
  ['the memory transport', undefined],
])('also learns those ids from a transport that gives no cause, by the words of %s', async (_, reword) => {
  await using cluster = new TestCluster([], { bootstrapExpect: 3 });
  const registry = new MemoryRegistry();
  const ids = ['a', 'b', 'c'];
  for (const id of ids) registry.put({ ...addressOf(id), id: `0-guess-${id}`, isIdGuessed: true });
  for (const id of ids) {
    await cluster.start(id, { discovery: readOnly(registry), transport: withoutCause(cluster, id, reword) });
  }
  await cluster.leader();
  await after(2_000);
  expect(membersOn(cluster, 'a')).toMatchObject(ids.map(addressOf));
});

it('warns of a peer with another cluster id, also if the transport gives no cause', async () => {
  await using cluster = new TestCluster(['a', 'b']);
  await cluster.start('a', { transport: withoutCause(cluster, 'a') });
  await cluster.start('b', { clusterId: 'other' });
  await after(2_000);
  expect(cluster.node('a').why()).toContain('peer b belongs to another cluster, with a different cluster id');
});

it.each([null, 1.5, { otherNodeId: null }, { otherNodeId: {} }])(
  'a loss with the cause %j changes no id',
  async (cause) => {
    await using cluster = new TestCluster([], { bootstrapExpect: 2 });
    const registry = new MemoryRegistry();
    registry.put({ ...addressOf('b'), id: 'guess', isIdGuessed: true });
    const { address: host, port } = addressOf('a');
    const inner = memoryTransport({ network: cluster.network, host, port });
    const dialled = new Set();
    const send = (to, message) => dialled.add(to) && inner.send(to, message);
    const start = (context) =>
      inner.start({ ...context, onUnreachable: (peer, reason) => context.onUnreachable(peer, reason, cause) });
    await cluster.start('a', { discovery: readOnly(registry), transport: { ...inner, start, send } });
    await after(5_000);
    expect([cluster.node('a').state, [...dialled]]).toEqual(['running', ['guess']]);
  },
);
