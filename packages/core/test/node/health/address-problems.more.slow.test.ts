import { expect, it } from 'vitest';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { ids, startWithNames } from './address-problems-setup.js';

/** Every text that `why()` gives during five seconds. */
async function explanationsOf(node) {
  const texts = new Set<string>();
  for (let i = 0; i < 250; i++) texts.add(await after(20).then(() => node.why()));
  return [...texts];
}

async function transportHealth(node) {
  return (await node.healthCheck()).checks.find(({ name }) => name === 'transport');
}

it.each(['leader', 'follower'])(
  'a %s without a quorum names failed look-ups, and advises no recovery',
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
])('a member with data whose registry %s names the registry, and advises no recovery', async (_, getNodes, cause) => {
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
});
