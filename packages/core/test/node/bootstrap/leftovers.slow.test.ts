import { expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

const describe = () => ({ where: 'the zone', advice: 'check the name', removal: 'edit the zone' });

async function startAll(cluster: TestCluster, registry: MemoryRegistry, ids = ['a', 'b', 'c']): Promise<void> {
  for (const id of ids) await cluster.start(id, { discovery: { ...memoryDiscovery({ registry }), describe } });
}

it.each([
  ['is among the initial members', ['0']],
  ['could be a cluster', ['x', 'y']],
])(
  'a set of stale registrations that %s blocks the bootstrap until it is removed, as why() advises',
  async (_, ids) => {
    await using cluster = new TestCluster([], { bootstrapExpect: 3 });
    const registry = new MemoryRegistry();
    for (const id of ids) registry.put({ id, address: 'gone', port: 9 });
    await startAll(cluster, registry);
    await after(5_000);
    for (const node of cluster.nodes.values()) {
      for (const id of ids) expect(node.why()).toContain(`${id} (gone:9)`);
      expect(node.why()).toContain('remove them from the registry (edit the zone)');
    }
    for (const id of ids) registry.remove(id);
    expect((await cluster.leader()).configuration().configuration.voters).toEqual(['a', 'b', 'c']);
  },
);

it.each([
  ['nobody', { address: 'gone', port: 9 }],
  ['a member', addressOf('b')],
  ['another cluster', addressOf('e')],
])(
  'a cluster stays healthy and quiet, and grows, with stale registrations whose address belongs to %s',
  async (_, place) => {
    const lines: Line[] = [];
    await using cluster = new TestCluster([], { bootstrapExpect: 3, logger: recordingLogger(lines) });
    const registry = new MemoryRegistry();
    await startAll(cluster, registry);
    const leader = await cluster.leader();
    await cluster.start('e', {
      clusterId: 'other',
      bootstrapExpect: 1,
      discovery: memoryDiscovery({ registry: new MemoryRegistry() }),
    });
    for (const id of ['0', '1']) registry.put({ ...place, id });
    await after(5_000);
    lines.length = 0;
    await after(30_000);
    expect(lines.filter(({ level }) => level === 'warn')).toEqual([]);
    expect(leader.clusterInfo().warnings).toMatchObject([{ level: 'notice' }, { level: 'notice' }]);
    expect(await leader.health()).toMatchObject({ status: 'healthy' });
    await startAll(cluster, registry, ['d']);
    await until(() => leader.configuration().configuration.voters.includes('d'));
  },
);

it('a registration no longer counts as stale once its node responds, even if the node does not join', async () => {
  await using cluster = new TestCluster([], { bootstrapExpect: 3, autoJoin: false });
  const registry = new MemoryRegistry();
  registry.put(addressOf('d'));
  await startAll(cluster, registry);
  await after(5_000);
  await startAll(cluster, registry, ['d']);
  await after(5_000);
  expect(cluster.node('a').clusterInfo().warnings).toMatchObject([{ peer: 'd', level: 'degraded' }]);
});
