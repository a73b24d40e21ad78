import { describe, expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import {
  type Discovery,
  type DiscoveryChange,
  MemoryRegistry,
  memoryDiscovery,
  memoryTransport,
} from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

const five = ['a', 'b', 'c', 'd', 'e'];

/** Nodes configured with only a registry. */
async function discovering(
  ids: readonly string[],
  bootstrapExpect: number | undefined,
  registry = new MemoryRegistry(),
) {
  const cluster = new TestCluster([]);
  const start = (id: string, discovery: Discovery = memoryDiscovery({ registry })) =>
    cluster.start(id, { discovery, ...(bootstrapExpect !== undefined && { bootstrapExpect }) });
  for (const id of ids) {
    await start(id);
    await after(70);
  }
  return { cluster, registry, start };
}

/** Hides some nodes from its reader for a while. */
function shortSighted(inner: Discovery, hidden: string, untilMs: number): Discovery {
  return {
    start: () => inner.start(),
    stop: () => inner.stop(),
    register: (self) => inner.register(self),
    unregister: () => inner.unregister(),
    getNodes: () => inner.getNodes(),
    async *watch(options): AsyncGenerator<DiscoveryChange> {
      for await (const change of inner.watch(options)) {
        if (change.node.id === hidden) await after(untilMs);
        yield change;
      }
    },
  };
}

function votersOf(cluster: TestCluster, id: string): readonly string[] {
  return cluster.node(id).configuration().configuration.voters;
}

describe('a cluster that bootstraps from a registry', () => {
  it('is not bootstrapped while fewer nodes than expected are registered', async () => {
    const { cluster } = await discovering(['d', 'b', 'e', 'a'], 5);
    await using _ = cluster;
    await after(5_000);
    expect([...cluster.nodes.values()].every((node) => node.leader === null)).toBe(true);
  });

  it('has all registered nodes as voters', async () => {
    const { cluster } = await discovering(['d', 'b', 'e', 'a', 'c'], 5);
    await using _ = cluster;
    await cluster.leader();
    await until(() => five.every((id) => votersOf(cluster, id).length === 5));
    expect((await cluster.node('e').apply({ add: 2 })).value).toBe(2);
  });

  it('stays one cluster if a sixth node registers meanwhile and the nodes see different lists', async () => {
    const registry = new MemoryRegistry();
    const { cluster, start } = await discovering([], 5, registry);
    await using _ = cluster;
    await start('d', shortSighted(memoryDiscovery({ registry }), 'a', 700));
    await start('b');
    await start('f', shortSighted(memoryDiscovery({ registry }), 'c', 300));
    await Promise.all([start('a'), start('e'), start('c')]);
    await until(() => [...cluster.nodes.keys()].every((id) => votersOf(cluster, id).length === 6));
    expect(new Set([...cluster.nodes.values()].map((node) => node.leader)).size).toBe(1);
  });

  it('is not joined by nodes that do not request to join, and a removed node does not come back by itself', async () => {
    const { cluster, registry } = await discovering(['a', 'b', 'c'], 3);
    await using _ = cluster;
    await cluster.start('d', { discovery: memoryDiscovery({ registry }), autoJoin: false });
    await after(10_000);
    expect(votersOf(cluster, 'a')).toEqual(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const gone = ['a', 'b', 'c'].find((id) => id !== leader.nodeId)!;
    await leader.removeNode(gone);
    await until(() => cluster.node(gone).state === 'failed');
    await cluster.start(gone, { discovery: memoryDiscovery({ registry }) });
    await until(() => cluster.node(gone).state === 'failed');
    expect(leader.configuration().configuration.voters).not.toContain(gone);
  });

  it('finds a member that has moved, and remembers where it is now', async () => {
    const { cluster, registry } = await discovering(['a', 'b', 'c'], 3);
    await using _ = cluster;
    const leader = await cluster.leader();
    const id = ['a', 'b', 'c'].find((other) => other !== leader.nodeId)!;
    await cluster.node(id).stop();
    const port = addressOf(id).port + 500;
    const transport = memoryTransport({ network: cluster.network, port });
    await cluster.start(id, { discovery: memoryDiscovery({ registry }), transport });
    await until(() => leader.configuration().configuration.members.find((member) => member.id === id)?.port === port);
    expect((await cluster.node(id).apply({ add: 1 })).value).toBe(1);
  });
});

describe('an unavailable registry', () => {
  const away: Discovery = {
    start: () => Promise.reject(new Error('connection refused')),
    stop: () => Promise.resolve(),
    register: () => Promise.reject(new Error('connection refused')),
    unregister: () => Promise.reject(new Error('connection refused')),
    getNodes: () => Promise.reject(new Error('connection refused')),
    // biome-ignore lint/correctness/useYield: it never gets that far
    async *watch() {
      throw new Error('connection refused');
    },
  };

  it('an outage of the registry prevents no start, and does not change the voters', async () => {
    const cluster = new TestCluster(['a', 'b', 'c'], { discovery: away });
    await using _ = cluster;
    await Promise.all(['a', 'b', 'c'].map((id) => cluster.start(id)));
    const leader = await cluster.leader();
    await after(60_000);
    expect((await leader.apply({ add: 1 })).value).toBe(1);
    expect(votersOf(cluster, 'a')).toEqual(['a', 'b', 'c']);
  });
});

it("a registration of another cluster, or a second one with the node's own id, does not count towards bootstrapExpect", async () => {
  const { cluster, registry } = await discovering(['a'], 2);
  await using _ = cluster;
  registry.put({ id: 'b', address: 'memory', port: 9, metadata: { cluster: 'other' } });
  registry.put({ id: 'a', address: 'elsewhere', port: 9 });
  await after(5_000);
  expect(cluster.node('a').leader).toBe(null);
});

it('a member registered at a wrong address stays reachable at the right one', async () => {
  const { cluster, registry } = await discovering(['a', 'b', 'c'], 3);
  await using _ = cluster;
  const { nodeId, term } = await cluster.leader();
  await after(3_000);
  registry.put({ id: nodeId, address: 'elsewhere', port: 9 });
  await after(10_000);
  for (const node of cluster.nodes.values()) expect([node.leader, node.term]).toEqual([nodeId, term]);
  // Its messages are lost for a while, and the others look for it in both places.
  cluster.network.isolate(nodeId);
  await after(1_000);
  cluster.network.heal();
  await until(() => [...cluster.nodes.values()].every(({ leader }) => leader !== null && leader !== nodeId));
  expect((await cluster.node(nodeId).apply({ add: 1 })).value).toBe(1);
});

describe('a stale or forged registration is ignored with a warning', () => {
  it.each([
    [
      'of another cluster',
      { id: 'x', metadata: { cluster: 'other' } },
      'a node of another cluster is registered; ignored',
    ],
    ['of an unknown node', { id: 'x', metadata: {} }, 'a non-member is registered; ignored until it requests to join'],
    ['of this node elsewhere', { id: 'a', metadata: {} }, 'another process is registered under this node id; ignored'],
  ])('%s', async (_, forged, message) => {
    const registry = new MemoryRegistry();
    const lines: Line[] = [];
    await using cluster = new TestCluster([], { bootstrapExpect: 3, logger: recordingLogger(lines) });
    for (const id of ['a', 'b', 'c']) await cluster.start(id, { discovery: memoryDiscovery({ registry }) });
    const leader = await cluster.leader();
    await after(3_000);
    const before = { term: leader.term, configuration: leader.configuration() };
    lines.length = 0;
    registry.put({ address: 'elsewhere', port: 9, ...forged });
    await after(10_000);
    expect(lines.filter(({ level }) => level === 'warn').map((line) => line.message)).toContain(message);
    expect({ term: leader.term, configuration: leader.configuration() }).toEqual(before);
  });
});

it('initial members are listed or discovered, not both, and discovery needs a registry', () => {
  const cluster = new TestCluster(['a']);
  expect(() => cluster.make('a', { bootstrapExpect: 3 })).toThrow(
    /bootstrapExpect needs the discovery option.*not both/,
  );
});

describe('a registry that lists the nodes by itself, as Kubernetes does', () => {
  const listed = ['a', 'b', 'c'].map((id) => addressOf(id));

  function listing(): Discovery {
    return {
      start: async () => {},
      stop: async () => {},
      register: async () => {},
      unregister: async () => {},
      getNodes: async () => listed,
      async *watch({ signal } = {}): AsyncGenerator<DiscoveryChange> {
        for (const node of listed) yield { type: 'added', node };
        await new Promise((resolve) => signal?.addEventListener('abort', resolve));
      },
    };
  }

  it('supplies the address of a node that listens on a wildcard, and the members use it', async () => {
    await using cluster = new TestCluster([]);
    for (const { id, port } of listed) {
      const transport = memoryTransport({ network: cluster.network, port });
      transport.address = () => ({ address: '127.0.0.1', port });
      await cluster.start(id, { transport, discovery: listing(), bootstrapExpect: 3 });
    }
    const leader = await cluster.leader();
    await after(3_000);
    expect(leader.configuration().configuration.members).toMatchObject(listed);
  });
});

it('a node stops although its registry has never answered, and is not registered afterwards', async () => {
  await using cluster = new TestCluster([]);
  const registered: string[] = [];
  let hangUp = (): void => {};
  const silent: Discovery = {
    ...memoryDiscovery({ registry: new MemoryRegistry() }),
    start: () => new Promise((resolve) => (hangUp = resolve)),
    stop: async () => hangUp(),
    register: async ({ id }) => void registered.push(id),
  };
  const node = await cluster.start('a', { discovery: silent });
  await after(50);
  const startedAt = clock.now();
  await node.stop({ graceful: false });
  expect(clock.now() - startedAt).toBeLessThan(1_000);
  expect(registered).toEqual([]);
});
