import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { Fleet, leaving, ofGuide } from '../support/fleet.js';
import { atLimit } from './voter-limit-setup.js';

describe('with maxVoters', () => {
  it.each([
    [ofGuide, true],
    [leaving, false],
  ])('three new instances that crash after 20 s leave the old ones writing: %j', async (options, writes) => {
    await using fleet = await Fleet.of(3, options);
    const added = await fleet.add(3);
    await after(20_000);
    await fleet.crash(...added);
    const write = fleet.node('i1').apply({ add: 1 });
    await (writes ? expect(write).resolves.toBeDefined() : expect(write).rejects.toThrow());
    if (writes) await fleet.settles();
  });

  it('addNode ends with a learner that is healthy, says why it waits, and votes once a voter is removed', async () => {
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

  it('all nodes that were restored from one backup join, and the last waits', async () => {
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
    for (const node of nodes)
      expect([(await node.read('total')).value, node.clusterInfo().clusterSize]).toEqual([7, 3]);
  });

  it('a leaver passes its vote on, unless there are more voters than the limit', async () => {
    await using fleet = await Fleet.of(6, ofGuide);
    await fleet.add(2);
    await fleet.stop('i2');
    expect(fleet.configuration.learners).toEqual(['i7', 'i8']);
    await fleet.stop('i3');
    expect(fleet.configuration.learners).toEqual(['i8']);
  });
});
