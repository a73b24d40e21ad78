import { expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';

it('a node with the log of another cluster of the same name is rejected, and disrupts no other node', async () => {
  const elsewhere = new TestCluster(['d']);
  const founded = await elsewhere.start('d');
  for (let i = 0; i < 50; i++) await founded.apply({ add: 1 });
  await founded.snapshot();
  await founded.stop();
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  cluster.storages.set('d', elsewhere.storages.get('d')!);
  await cluster.addAbsent('d');
  const foreign = await cluster.start('d', { peers: [] });
  await until(() => foreign.state === 'failed');
  expect(foreign.failure).toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
  await after(500);
  expect(leader.isLeader).toBe(true);
  expect((await leader.apply({ add: 1 })).value).toBe(2);
});

it('a wiped node that bootstraps a single-node cluster again stops once the others make contact', async () => {
  await using cluster = new TestCluster(['a']);
  const a = await cluster.start('a');
  for (const id of ['b', 'c']) {
    await cluster.start(id, { peers: [] });
    await a.addNode(...placeOf(id));
  }
  for (let i = 0; i < 5; i++) await a.apply({ add: 1 });
  await a.stop({ graceful: false });
  cluster.storages.set('a', memoryStorage());
  cluster.network.isolate('a');
  let wiped = await cluster.start('a');
  // Each start raises its term.
  for (let i = 0; i < 5; i++) {
    await until(() => wiped.isLeader);
    await wiped.stop({ graceful: false });
    wiped = await cluster.start('a');
  }
  await until(() => wiped.isLeader);
  cluster.network.heal();
  await until(() => wiped.state === 'failed');
  expect(wiped.failure).toMatchObject({ code: 'RAFT_IDENTITY_CONFLICT' });
  expect((await cluster.node('b').apply({ add: 1 })).value).toBe(6);
});

it('if recoverCluster is run on one isolated member, the other two keep running and accept writes after the partition heals', {
  tags: ['variant'],
}, async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { identityRenewalMs: 500 });
  await cluster.node('a').apply({ add: 1 });
  cluster.network.isolate('a');
  await cluster.node('a').stop({ graceful: false });
  await RaftNode.recoverCluster({ storage: cluster.storages.get('a')!, nodeId: 'a' });
  const recovered = await cluster.start('a');
  await until(() => recovered.isLeader);
  cluster.network.heal();
  await after(5_000);
  expect(['b', 'c'].map((id) => cluster.node(id).state)).toEqual(['running', 'running']);
  expect((await cluster.node('b').apply({ add: 1 })).value).toBe(2);
});
