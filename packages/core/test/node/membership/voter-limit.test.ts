import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';
import { Fleet } from '../support/fleet.js';
import { atLimit } from './voter-limit-setup.js';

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
});
