import { describe, expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { type BootstrapRecord, MemoryRegistry, memoryDiscovery, memoryTransport } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

type Overrides = Parameters<TestCluster['start']>[1];

const three = ['a', 'b', 'c'];
const five = [...three, 'd', 'e'];

/** Nodes with the settings of the Helm chart. */
class ScaledCluster extends TestCluster {
  readonly registry = new MemoryRegistry();
  recorded: string | null = null;
  readonly record: BootstrapRecord = {
    name: 'the record',
    read: async () => this.recorded,
    write: async (uuid) => {
      this.recorded = uuid;
    },
  };

  constructor(private readonly common: Overrides = {}) {
    super([], { bootstrapExpect: 3, autoRejoin: true, removeUnlistedAfterMs: 2_000, stabilizationTimeMs: 300 });
  }

  static async of(ids: readonly string[], common: Overrides = {}): Promise<ScaledCluster> {
    const cluster = new ScaledCluster(common);
    await cluster.up(ids);
    await cluster.settles(ids);
    await cluster.node('a').apply({ add: 7 });
    return cluster;
  }

  async up(ids: readonly string[], overrides: Overrides = {}): Promise<void> {
    for (const id of ids) {
      const discovery = { ...memoryDiscovery({ registry: this.registry }), bootstrapRecord: this.record };
      await this.start(id, { discovery, ...this.common, ...overrides });
    }
  }

  async down(ids: readonly string[], { wipe = false } = {}): Promise<void> {
    await Promise.all(ids.map((id) => this.node(id).stop({ graceful: false })));
    for (const id of wipe ? ids : []) this.storages.delete(id);
  }

  votersOn(id: string): readonly string[] {
    return this.node(id).configuration().configuration.voters;
  }

  /** Waits until exactly these nodes are the members, and all run as voters with their current storage. */
  async settles(ids: readonly string[]): Promise<void> {
    const isSettled = (id: string): boolean => {
      const { voters, oldVoters, members } = this.node(id).configuration().configuration;
      const isFinal = oldVoters === null && members.length === ids.length && voters.join() === ids.join();
      return isFinal && this.node(id).leader !== null;
    };
    await until(() => ids.every(isSettled), { what: `the voters are ${ids}` });
    await after(1_000);
    expect(ids.filter(isSettled)).toEqual(ids);
  }
}

describe('a cluster that follows its registry', () => {
  it.each([
    ['their old storage', false],
    ['new storage', true],
  ])('shrinks, and grows again by nodes with %s', async (_, wipe) => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.down(['d', 'e'], { wipe });
    await cluster.settles(three);
    await cluster.down(['a']);
    await cluster.leader();
    await cluster.node('b').apply({ add: 1 });
    await cluster.up(['a', 'd', 'e']);
    await cluster.settles(five);
    expect(five.map((id) => cluster.machine(id).total)).toEqual([8, 8, 8, 8, 8]);
  });

  it('takes back a member that was removed while it ran', async () => {
    await using cluster = await ScaledCluster.of(five);
    const { nodeId } = await cluster.follower();
    await (await cluster.leader()).removeNode(nodeId);
    await cluster.settles(five);
  });

  it('takes back a learner as a learner', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.node('a').demoteNode('e');
    await after(1_000);
    await cluster.down(['e']);
    await cluster.settles([...three, 'd']);
    await cluster.up(['e']);
    await cluster.node('a').apply({ add: 1 });
    await after(10_000);
    expect(cluster.machine('e').total).toBe(8);
    expect(cluster.node('a').configuration().configuration.learners).toEqual(['e']);
    await cluster.node('a').promoteNode('e');
    await cluster.settles(five);
  });

  it('takes back a learner as a learner if it hears of its removal first', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.node('a').demoteNode('e');
    await after(1_000);
    await cluster.down(['e']);
    await cluster.node('a').removeNode('e');
    await cluster.up(['e']);
    await after(10_000);
    expect(cluster.node('a').configuration().configuration.learners).toEqual(['e']);
  });

  it('removes no member that responds, whatever the registry says', async () => {
    await using cluster = await ScaledCluster.of(five);
    for (const id of five) {
      cluster.registry.remove(id);
      await after(4_000);
      expect(cluster.votersOn('a')).toEqual(five);
    }
  });

  it('keeps an unresponsive member if it is registered, or if the registry lacks a majority of the voters', async () => {
    await using cluster = await ScaledCluster.of(five);
    cluster.network.isolate('e');
    await after(6_000);
    expect(cluster.votersOn('a')).toEqual(five);
    for (const id of five) cluster.registry.remove(id);
    await after(6_000);
    expect(cluster.votersOn('a')).toEqual(five);
  });

  it('keeps minQuorum voters', async () => {
    await using cluster = await ScaledCluster.of(three);
    await cluster.down(['c']);
    await after(6_000);
    expect(cluster.votersOn('a')).toEqual(three);
  });

  it('changes nothing without a quorum, and recovers when the nodes return', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.down(['c', 'd', 'e']);
    await after(6_000);
    expect([cluster.votersOn('a'), cluster.node('a').leader]).toEqual([five, null]);
    await cluster.up(['c']);
    await cluster.settles(three);
  });

  it('does not take a removed node back if the leader lacks autoRejoin, and the node reports the reason', async () => {
    await using cluster = await ScaledCluster.of(five, { autoRejoin: false });
    await cluster.down(['e']);
    await cluster.settles([...three, 'd']);
    await cluster.up(['e'], { autoRejoin: true });
    await after(3_000);
    expect(cluster.node('e').why()).toMatch(/autoRejoin is off on the leader .: run addNode\('e'\)/);
  });

  it("does not add a node with another cluster's data", async () => {
    await using other = await ScaledCluster.of(five);
    await other.down(five);
    await using cluster = await ScaledCluster.of(three);
    cluster.storages.set('e', other.storages.get('e')!);
    await cluster.up(['e']);
    await after(5_000);
    await cluster.settles(three);
  });
});

describe('a member that has lost its storage', () => {
  it('is a learner before it votes again', async () => {
    await using cluster = await ScaledCluster.of(three);
    const actions: string[] = [];
    cluster.node('b').on('cluster.membership.changed', ({ data }) => actions.push(`${data.nodeId} ${data.action}`));
    await cluster.down(['a'], { wipe: true });
    await cluster.up(['a']);
    await until(() => actions.includes('a promoted'));
    expect(actions.filter((action) => action !== 'a updated')).toEqual(['a demoted', 'a promoted']);
    await cluster.settles(three);
    expect(cluster.machine('a').total).toBe(7);
  });

  it('does not count towards a quorum, so a write that only an absent member has is kept', async () => {
    await using cluster = await ScaledCluster.of(three);
    await cluster.down(['c']);
    await cluster.leader();
    await cluster.node('a').apply({ add: 1 });
    await cluster.down(['a'], { wipe: true });
    await cluster.down(['b']);
    await cluster.up(['a', 'c']);
    await after(10_000);
    for (const id of ['a', 'c']) expect([cluster.node(id).state, cluster.node(id).leader]).toEqual(['running', null]);
    await cluster.up(['b']);
    await cluster.settles(three);
    expect(three.map((id) => cluster.machine(id).total)).toEqual([8, 8, 8]);
  });

  it('is replaced together with another one in a cluster of five', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.down(['a', 'b'], { wipe: true });
    await cluster.up(['a', 'b']);
    await cluster.settles(five);
    expect(cluster.machine('a').total).toBe(7);
  });

  it('does not change the membership if another process is still running as the member with that id', async () => {
    await using cluster = await ScaledCluster.of(three);
    const leader = await cluster.leader();
    const real = await cluster.follower();
    const before = leader.configuration();
    const transport = memoryTransport({ network: cluster.network, port: addressOf('z').port });
    cluster.storages.delete(real.nodeId);
    await cluster.up([real.nodeId], { transport });
    cluster.nodes.set('real', real);
    await after(10_000);
    expect(leader.configuration()).toEqual(before);
  });
});

describe('the bootstrap record', () => {
  it('keeps empty nodes from forming a second cluster while the members with data are away', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.down(['d', 'e']);
    await cluster.down(three, { wipe: true });
    const lines: Line[] = [];
    await cluster.up(three, { logger: recordingLogger(lines) });
    await after(10_000);
    expect(three.map((id) => cluster.votersOn(id))).toEqual([[], [], []]);
    expect(cluster.node('a').why()).toContain(`the record records one (${cluster.recorded})`);
    expect(lines.filter(({ message }) => message.includes('records one'))).toHaveLength(3);
    cluster.recorded = null;
    await cluster.settles(three);
  });

  it('prevents a bootstrap while it cannot be read', async () => {
    await using cluster = new ScaledCluster();
    cluster.record.read = () => Promise.reject(new Error('403 Forbidden'));
    await cluster.up(three);
    await after(5_000);
    expect(cluster.node('a').why()).toMatch(/until it can read the record: .*403 Forbidden/);
    expect(cluster.votersOn('a')).toEqual([]);
  });
});

it.each([
  [{ autoRejoin: true }, 'autoRejoin needs discovery and autoJoin'],
  [{ removeUnlistedAfterMs: 1 }, 'removeUnlistedAfterMs needs discovery'],
  [{ removeUnlistedAfterMs: -1 }, 'removeUnlistedAfterMs cannot be -1'],
])('the configuration %o is rejected', (options, problem) => {
  expect(() => new TestCluster([]).make('a', options)).toThrow(problem);
});

describe('a registry that marks nodes as probably down, or omits them', () => {
  const suspect = (registry: MemoryRegistry, id: string): void =>
    registry.put({ ...(registry.list().find((node) => node.id === id) ?? addressOf(id)), isSuspected: true });
  const withoutRecord = ({ registry }: ScaledCluster) => ({ discovery: memoryDiscovery({ registry }) });

  it('new nodes join a cluster whose members are all marked as down', async () => {
    await using cluster = await ScaledCluster.of(['a', 'x', 'y']);
    for (const id of ['a', 'x', 'y']) suspect(cluster.registry, id);
    for (const id of ['b', 'c', 'd']) await cluster.up([id], withoutRecord(cluster));
    await cluster.settles(['a', 'b', 'c', 'd', 'x', 'y']);
  });

  it('new nodes do not bootstrap while two listed nodes are marked as down, but do when only one is', async () => {
    await using cluster = new ScaledCluster();
    for (const id of ['a', 'b']) suspect(cluster.registry, id);
    await cluster.up(['c', 'd', 'e']);
    await after(10_000);
    expect(cluster.node('c').why()).toContain('may already belong to one');
    cluster.registry.remove('b');
    await cluster.settles(['c', 'd', 'e']);
  });

  it('an unresponsive member that is marked as down is removed like an unregistered member', async () => {
    await using cluster = await ScaledCluster.of(five);
    await cluster.down(['e']);
    suspect(cluster.registry, 'e');
    await cluster.settles(['a', 'b', 'c', 'd']);
  });

  it('no cluster forms while the list is incomplete', async () => {
    await using cluster = new ScaledCluster();
    let gap: { incomplete?: string } = { incomplete: 'check the token' };
    const describe = () => ({ where: 'the registry', advice: '', ...gap });
    for (const id of three) await cluster.up([id], { discovery: { ...withoutRecord(cluster).discovery, describe } });
    await after(10_000);
    expect(cluster.votersOn('a')).toEqual([]);
    expect(cluster.node('a').why()).toContain('check the token');
    gap = {};
    await cluster.settles(three);
  });
});
