import { expect, it, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { registryDiscovery } from '../../../src/discovery/index.js';
import { MemoryRegistry, memoryDiscovery, memoryTransport } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

const ids = ['a', 'b', 'c'];
const addressProblem = { message: 'the look-up has failed', nextStep: 'check DNS' };

/** Starts members whose transports report a failed look-up for the peers in `failing`. */
async function startWithNames(cluster, failing, started = ids, options = {}) {
  for (const id of started) {
    const transport = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    const peers = () => failing.map((id) => ({ id, queuedBytes: 0, addressProblem }));
    transport.stats = () => ({ sent: {}, received: {}, peers: peers() });
    await cluster.start(id, { transport, ...options });
  }
}

/** Every text that `why()` gives during five seconds. */
async function explanationsOf(node) {
  const texts = new Set<string>();
  for (let i = 0; i < 250; i++) texts.add(await after(20).then(() => node.why()));
  return [...texts];
}

async function transportHealth(node) {
  return (await node.healthCheck()).checks.find(({ name }) => name === 'transport');
}

it('a node that cannot bootstrap names failed look-ups', async () => {
  await using cluster = new TestCluster(ids);
  await startWithNames(cluster, ['b'], ['a']);
  await after(1_000);
  expect(cluster.node('a').why()).toMatch(/until it reaches b .*: the look-up has failed; check DNS/);
});

it('a leader whose entries do not arrive names failed look-ups instead of the disks', async () => {
  await using cluster = new TestCluster(ids);
  const lines: Line[] = [];
  await startWithNames(cluster, ids, ids, { logger: recordingLogger(lines) });
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  const deliver = cluster.network.deliver.bind(cluster.network);
  vi.spyOn(cluster.network, 'deliver').mockImplementation((from, to, message) =>
    message.type === 'appendRequest' ? null : deliver(from, to, message),
  );
  leader.apply({ add: 1 }).catch(() => {});
  await until(() => /cannot commit: entry .* the look-up has failed/.test(leader.why()));
  await until(() => lines.some(({ message }) => /^stepping down: .* the look-up has failed/.test(message)));
});

it('a running member names a registry that has failed since, until it responds again', async () => {
  await using cluster = new TestCluster(ids);
  let failure: string | undefined = 'no response';
  const describe = () => ({ where: 'the zone', advice: 'check it', failure });
  for (const id of ids) {
    await cluster.start(id, { discovery: { ...memoryDiscovery({ registry: new MemoryRegistry() }), describe } });
  }
  await cluster.node('a').apply({ add: 1 });
  for (const id of ['b', 'c']) await cluster.node(id).stop({ graceful: false });
  await until(() => cluster.node('a').why().includes('the registry does not respond (no response)'));
  failure = undefined;
  await until(() => cluster.node('a').why().includes('recoverCluster'));
});

it('a discovery describes the failure of its watch, until the registry responds again', async () => {
  let isDown = false;
  const view = async () => (isDown ? Promise.reject(new Error('refused')) : { nodes: [], position: '0' });
  const nothing = async () => {};
  const discovery = registryDiscovery({ view, put: nothing, remove: nothing, close: nothing }, { name: 'Zoo' });
  await discovery.start();
  const watching = discovery.watch()[Symbol.asyncIterator]().next();
  isDown = true;
  await expect.poll(() => discovery.describe().failure).toBe('Zoo request failed: refused');
  isDown = false;
  await expect.poll(() => discovery.describe().failure).toBeUndefined();
  await discovery.stop();
  await watching;
});

it.each(['leader', 'follower'])(
  'a %s without a quorum names failed look-ups, and advises no recovery',
  { tags: ['variant'] },
  async (role) => {
    await using cluster = new TestCluster(ids);
    const failing = [];
    await startWithNames(cluster, failing);
    const node = await cluster[role]();
    await node.apply({ add: 1 });
    failing.push(...ids.filter((id) => id !== node.nodeId));
    await Promise.all(failing.map((id) => cluster.node(id).stop({ graceful: false })));
    expect((await explanationsOf(node)).join()).not.toContain('recoverCluster');
    expect(node.why()).toMatch(/reaches only 1 of the 2 .*: the look-up has failed; check DNS\.$/);
    expect(await transportHealth(node)).toMatchObject({
      message: expect.stringContaining('look-up'),
      nextStep: 'check DNS',
    });
    failing.length = 0;
    expect(node.why()).toContain('recoverCluster');
  },
);

it.each([
  ['rejects it', () => Promise.reject(new Error('403 Forbidden')), '403 Forbidden'],
  ['hangs', () => after(6_000).then(() => []), 'the first request is pending'],
])(
  'a member with data whose registry %s names the registry, and advises no recovery',
  { tags: ['variant'] },
  async (_, getNodes, cause) => {
    await using cluster = new TestCluster([], { bootstrapExpect: 3 });
    const registry = new MemoryRegistry();
    for (const id of ids) await cluster.start(id, { discovery: memoryDiscovery({ registry }) });
    await cluster.leader();
    for (const id of ids) await cluster.node(id).apply({ add: 1 });
    for (const id of ids) await cluster.node(id).stop({ graceful: false });
    const node = await cluster.start('a', { discovery: { ...memoryDiscovery({ registry }), getNodes } });
    expect((await explanationsOf(node)).join()).not.toContain('recoverCluster');
    expect(node.why()).toContain(`the registry does not respond (${cause})`);
    expect((await transportHealth(node)).message).toContain(cause);
  },
);
