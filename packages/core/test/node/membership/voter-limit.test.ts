import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { Fleet, leaving, ofGuide } from '../support/fleet.js';

/** Three voters at a limit of three, and the node `d`, which is not a member yet. */
async function atLimit() {
  const cluster = await TestCluster.start(['a', 'b', 'c'], { maxVoters: 3, minQuorum: 2, stabilizationTimeMs: 100 });
  await cluster.start('d', { peers: [] });
  const leader = await cluster.leader();
  const other = ['a', 'b'].find((id) => id !== leader.nodeId);
  return Object.assign(cluster, { first: leader, other, members: () => leader.configuration().configuration });
}

describe('with maxVoters', () => {
  it('addNode does not succeed while the new learner cannot store the log', async () => {
    await using fleet = await Fleet.of(3, { maxVoters: 3, minQuorum: 2, stabilizationTimeMs: 100 });
    await fleet.launch('i4', { autoJoin: false, autoRejoin: false });
    fleet.syncMs = (id) => (id === 'i4' ? Infinity : 2);
    await expect(fleet.node('i1').addNode('i4', 'memory', 4, { timeoutMs: 1_000 })).rejects.toThrow();
    expect(fleet.configuration.learners).toEqual(['i4']);
  });

  it('replaceNode ends although a waiting learner has taken the vote', async () => {
    await using cluster = await atLimit();
    const { first, other } = cluster;
    await first.addNode(...placeOf('d'));
    await cluster.node(other).stop();
    const replaced = first.replaceNode(other);
    await until(() => cluster.members().voters.includes('d'));
    cluster.storages.delete(other);
    await cluster.start(other, { peers: [] });
    await replaced;
    expect(cluster.members().learners).toEqual([other]);
  });

  it('a running cluster can raise the limit, and promoteNode can exceed it', async () => {
    await using cluster = await atLimit();
    await cluster.start('e', { peers: [] });
    for (const id of ['d', 'e']) await cluster.first.addNode(...placeOf(id));
    await cluster.first.updateConfig({ maxVoters: 4 });
    await after(1_000);
    expect(cluster.members().learners).toHaveLength(1);
    await cluster.first.promoteNode(cluster.members().learners[0]);
    expect(cluster.members().voters).toHaveLength(5);
  });

  it('a stop without leaveOnStop has nobody promoted beyond the limit, and does not wait', async () => {
    await using fleet = await Fleet.of(4, { maxVoters: 4 });
    await fleet.add();
    await fleet.crash('i4');
    await fleet.stop('i2');
    expect([fleet.configuration.learners, fleet.slowestStopMs < 100]).toEqual([['i5'], true]);
  });

  it.each([{ maxVoters: 3 }, { maxVoters: 1, minQuorum: 0 }])('%j is rejected with the reason', (options) => {
    expect(() => new TestCluster(['a'], options).make('a')).toThrow('so it could never be replaced');
  });

  it.each([
    [ofGuide, true],
    [leaving, false],
  ])(
    'three new instances that crash after 20 s leave the old ones writing: %j',
    { tags: ['variant'] },
    async (options, writes) => {
      await using fleet = await Fleet.of(3, options);
      const added = await fleet.add(3);
      await after(20_000);
      await fleet.crash(...added);
      const write = fleet.node('i1').apply({ add: 1 });
      await (writes ? expect(write).resolves.toBeDefined() : expect(write).rejects.toThrow());
      if (writes) await fleet.settles();
    },
  );

  it('addNode ends with a learner that is healthy, says why it waits, and votes once a voter is removed', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await atLimit();
    await cluster.first.addNode(...placeOf('d'));
    await after(2_000);
    const d = cluster.node('d');
    expect(cluster.members().learners).toEqual(['d']);
    expect(d.why()).toContain('at its limit of 3 voters (maxVoters)');
    for (const node of [d, cluster.first]) {
      expect((await node.healthCheck()).status).toBe('healthy');
      expect(node.clusterInfo().nodes.map((one) => one.waitsForVacancy)).toEqual([...Array(3), true]);
    }
    await cluster.first.removeNode(cluster.other);
    await until(() => cluster.members().voters.includes('d'), { withinMs: 100 });
  });

  it('all nodes that were restored from one backup join, and the last waits', { tags: ['variant'] }, async () => {
    await using old = await TestCluster.start(['a']);
    await old.node('a').apply({ add: 7 });
    const backup = await Readable.from(old.node('a').backup()).toArray();
    await using cluster = new TestCluster(['a', 'b', 'c', 'd'], { maxVoters: 3, minQuorum: 2 });
    for (const nodeId of cluster.ids) {
      cluster.storages.set(nodeId, memoryStorage());
      await RaftNode.restore(Readable.from(backup), cluster.storages.get(nodeId), {
        nodeId,
        ...addressOf(nodeId),
        clock,
      });
    }
    const nodes = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    await until(() => nodes.every((node) => node.clusterInfo().totalNodes === 4));
    await after(2_000);
    for (const node of nodes) {
      expect([(await node.read('total')).value, node.clusterInfo().clusterSize]).toEqual([7, 3]);
    }
  });

  it('a leaver passes its vote on, unless there are more voters than the limit', { tags: ['variant'] }, async () => {
    await using fleet = await Fleet.of(6, ofGuide);
    await fleet.add(2);
    await fleet.stop('i2');
    expect(fleet.configuration.learners).toEqual(['i7', 'i8']);
    await fleet.stop('i3');
    expect(fleet.configuration.learners).toEqual(['i8']);
  });
});
