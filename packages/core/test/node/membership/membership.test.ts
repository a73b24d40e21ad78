import { describe, expect, it } from 'vitest';
import { Transfers } from '../../../src/node/leadership/transfer.js';
import { Conditions } from '../../../src/node/loop/conditions.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { contextWith } from '../support/context.js';

const voters = (cluster: TestCluster, id: string): readonly string[] =>
  cluster.node(id).configuration().configuration.voters;

describe('membership', () => {
  it('adds a node that catches up and then votes, whichever node gets the request', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    for (let i = 0; i < 20; i++) await cluster.node('a').apply({ add: 1 });
    await cluster.start('d', { peers: [] });
    const { index } = await (await cluster.follower()).addNode(...placeOf('d'));
    await cluster.node('d').waitFor(index);
    expect(voters(cluster, 'd')).toEqual(['a', 'b', 'c', 'd']);
    expect((await cluster.node('d').read('total')).value).toBe(20);
    expect((await cluster.node('d').apply({ add: 1 })).value).toBe(21);
    expect(await cluster.node('a').addNode(...placeOf('d'))).toEqual({ index });
  });

  it('gives a learner no vote until it is promoted, and can demote it again', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.start('d', { peers: [] });
    await cluster.node('a').addNode(...placeOf('d'), { learner: true });
    await until(() => cluster.node('d').role === 'learner');
    expect((await cluster.node('d').read('total')).value).toBe(0);
    await cluster.node('b').promoteNode('d');
    expect(voters(cluster, (await cluster.leader()).nodeId)).toContain('d');
    await cluster.node('b').demoteNode('d');
    expect(voters(cluster, (await cluster.leader()).nodeId)).not.toContain('d');
  });

  it('does not promote a learner that is far behind: commits would wait for it', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { maxTrailingEntries: 10 });
    const leader = await cluster.leader();
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'), { learner: true });
    cluster.network.isolate('d');
    for (let i = 0; i < 20; i++) await leader.apply({ add: 1 });
    const promotion = leader.promoteNode('d', { timeoutMs: 50 });
    await expect(promotion).rejects.toMatchObject({
      code: 'RAFT_CATCH_UP_TIMEOUT',
      details: { lag: expect.any(Number) },
    });
    expect(voters(cluster, leader.nodeId)).not.toContain('d');
    cluster.network.heal();
    await leader.promoteNode('d');
    expect(voters(cluster, leader.nodeId)).toContain('d');
  });

  it('retries when the request to the leader was lost', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c', 'd']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.apply({ add: 1 });
    const [other] = ['a', 'b', 'c', 'd'].filter((id) => id !== leader.nodeId && id !== follower.nodeId);
    cluster.network.cut(leader.nodeId, follower.nodeId);
    const startedAt = clock.now();
    const removal = follower.removeNode(other!);
    await after(5);
    cluster.network.heal();
    await removal;
    expect(clock.now() - startedAt).toBeLessThan(1_000);
  });

  it('a leader that removes itself stops with RAFT_NODE_REMOVED, and the other voters remain', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.removeNode(leader.nodeId);
    await until(() => leader.state === 'failed');
    expect(leader.failure).toMatchObject({ code: 'RAFT_NODE_REMOVED' });
    cluster.nodes.delete(leader.nodeId);
    const next = await cluster.leader();
    expect((await next.apply({ add: 1 })).value).toBe(1);
    expect(voters(cluster, next.nodeId)).toEqual(['a', 'b', 'c'].filter((id) => id !== leader.nodeId));
    expect(await next.removeNode(leader.nodeId)).toMatchObject({ index: next.configuration().index });
  });

  it('rejects a removal that would lose the quorum, a stale expectedIndex, and an unknown or duplicate id', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const [first, second] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string, string];
    await leader.apply({ add: 1 });
    await expect(leader.promoteNode('z')).rejects.toMatchObject({ code: 'RAFT_NODE_NOT_FOUND' });
    await expect(leader.addNode(first, 'memory', 9)).rejects.toMatchObject({ code: 'RAFT_PEER_EXISTS' });
    await expect(leader.addNode('', '', 0)).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
    await expect(leader.removeNode(first, { expectedIndex: 999 })).rejects.toMatchObject({
      code: 'RAFT_CONFIG_MISMATCH',
    });
    await cluster.node(first).stop({ graceful: false });
    await until(() => (leader.clusterInfo().nodes.find(({ id }) => id === first)?.lastContactMs ?? 0) > 250);
    await expect(leader.removeNode(second)).rejects.toMatchObject({ code: 'RAFT_UNSAFE_MEMBERSHIP' });
    await leader.removeNode(first);
    expect(voters(cluster, leader.nodeId)).toEqual([leader.nodeId, second].sort());
  });

  it('rejects an invalid address that is given to a follower, which keeps working', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').apply({ add: 1 });
    const follower = await cluster.follower();
    for (const [address, port] of [
      ['not a host', 1],
      ['memory', 0],
      [undefined as unknown as string, 1],
    ] as const) {
      await expect(follower.updateNode('a', address, port)).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
    }
    expect((await follower.apply({ add: 1 })).value).toBe(2);
  });

  it('rejects a change that removes and adds the same node', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const change = { add: [addressOf('b')], remove: ['b'] };
    await expect(cluster.node('a').replaceNodes(change)).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
    expect(voters(cluster, 'a')).toEqual(['a', 'b', 'c']);
  });

  it('promotes a learner that is added again as a voter', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 10 });
    const leader = await cluster.leader();
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'), { learner: true });
    await leader.addNode(...placeOf('d'));
    expect(voters(cluster, leader.nodeId)).toContain('d');
  });

  it('cancels the pending promotion of a learner that is demoted', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 300 });
    const leader = await cluster.leader();
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'), { timeoutMs: 100 }).catch(() => {});
    await leader.demoteNode('d');
    await after(1_000);
    expect(voters(cluster, leader.nodeId)).not.toContain('d');
  });

  it('a change that its caller aborts on the leader fails with an indeterminate error', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const giveUp = new AbortController();
    const added = leader.addNode(...placeOf('d'), { signal: giveUp.signal });
    await after(50);
    giveUp.abort();
    await expect(added).rejects.toMatchObject({ indeterminate: true });
  });

  it('a request that changes nothing still needs a majority, because the leader may have been replaced', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const [first] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string];
    cluster.network.isolate(leader.nodeId);
    await expect(leader.addNode(...placeOf(first), { timeoutMs: 20 })).rejects.toMatchObject({ name: 'TimeoutError' });
    cluster.network.heal();
    await expect(leader.addNode(...placeOf(first))).resolves.toMatchObject({ index: leader.configuration().index });
  });

  it('does one change at a time', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const [first, second] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string, string];
    const both = await Promise.allSettled([leader.demoteNode(first), leader.demoteNode(second)]);
    expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
    const refused = both.find((outcome) => outcome.status === 'rejected');
    expect(refused).toMatchObject({ reason: { code: 'RAFT_CONFIG_CHANGE_IN_PROGRESS', retryable: true } });
  });

  it('swaps nodes in one change', { tags: ['variant'] }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').apply({ add: 1 });
    const leader = await cluster.leader();
    const leaving = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    await cluster.start('d', { peers: [] });
    await cluster.start('e', { peers: [] });
    await leader.replaceNodes({ add: [addressOf('d'), addressOf('e')], remove: leaving });
    expect(voters(cluster, leader.nodeId)).toEqual([leader.nodeId, 'd', 'e'].sort());
    expect((await cluster.node('e').apply({ add: 1 })).value).toBe(2);
  });

  it('a member that was just added is not told that it was removed by peers that have not learned of it yet', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    await cluster.start('d', { peers: ['a', 'b', 'c', 'd'].map(addressOf) });
    await after(300);
    const others = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    for (const id of others) cluster.network.cut(leader.nodeId, id);
    const added = leader.addNode(...placeOf('d'), { timeoutMs: 500 }).catch(() => {});
    await after(1_500);
    expect(cluster.node('d').state).toBe('running');
    cluster.network.heal();
    await added;
    await (await cluster.leader()).addNode(...placeOf('d'));
    expect((await cluster.node('d').apply({ add: 1 })).value).toBe(2);
  });

  it('a node that was removed while it was down learns of it at its restart, even if it had just been added', {
    tags: ['variant'],
  }, async () => {
    for (const isNew of [false, true]) {
      await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 10 });
      await cluster.node('a').apply({ add: 1 });
      const removed = isNew ? 'd' : 'c';
      if (isNew) {
        await cluster.start('d', { peers: [] });
        await cluster.node('a').addNode(...placeOf('d'), { learner: true });
        await cluster.node('d').apply({ add: 1 });
      }
      const rest = ['a', 'b', 'c'].filter((id) => id !== removed);
      await cluster.node(removed).stop({ graceful: false });
      await (await cluster.leader()).removeNode(removed);
      for (const id of rest) await cluster.node(id).stop({ graceful: false });
      for (const id of rest) await cluster.start(id);
      const back = await cluster.start(removed, isNew ? { peers: [] } : {});
      await until(() => back.state === 'failed');
      expect(back.failure).toMatchObject({ code: 'RAFT_NODE_REMOVED' });
    }
  });

  it('rejects a replacement if the membership has changed meanwhile, even if it adds no node', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c', 'd', 'e']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const { index: expectedIndex } = leader.configuration();
    const [first, second, third] = leader.configuration().configuration.voters.filter((id) => id !== leader.nodeId);
    await leader.replaceNodes({ remove: [first!] }, { expectedIndex });
    const stale = leader.replaceNodes({ remove: [second!, third!] }, { expectedIndex });
    await expect(stale).rejects.toMatchObject({ code: 'RAFT_CONFIG_MISMATCH' });
    for (const id of ['x', 'y']) await cluster.start(id, { peers: [] });
    const now = { expectedIndex: leader.configuration().index };
    await leader.replaceNodes({ add: [addressOf('x'), addressOf('y')], remove: [second!] }, now);
    expect(voters(cluster, leader.nodeId)).toHaveLength(5);
  });
});

describe('a transfer of leadership', () => {
  it('makes the named node the leader, or any voter if none is named, and loses no write', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    let running = true;
    let written = 0;
    const load = (async () => {
      while (running) {
        await cluster.node('b').apply({ add: 1 });
        written++;
      }
    })();
    const target = (await cluster.follower()).nodeId;
    expect(await cluster.node('c').transferLeadership(target)).toMatchObject({ leader: target });
    const { leader } = await cluster.node('a').transferLeadership();
    expect(leader).not.toBe(target);
    running = false;
    await load;
    expect((await cluster.node('c').read('total')).value).toBe(written);
  });

  it('is rejected for a target that cannot be the leader', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await expect(leader.transferLeadership('z')).rejects.toMatchObject({ code: 'RAFT_PEER_NOT_FOUND' });
    expect(await leader.transferLeadership(leader.nodeId)).toMatchObject({ leader: leader.nodeId });
    const [first] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string];
    await leader.demoteNode(first);
    await expect(leader.transferLeadership(first)).rejects.toMatchObject({ code: 'RAFT_TRANSFER_FAILED' });
  });

  it('is aborted if its target is down, and writes continue', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const [first] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string];
    await cluster.node(first).stop({ graceful: false });
    const transfer = leader.transferLeadership(first).catch((error: unknown) => error);
    const write = leader.apply({ add: 1 });
    expect(await transfer).toMatchObject({ code: 'RAFT_TRANSFER_FAILED' });
    expect((await write).value).toBe(1);
    expect(leader.isLeader).toBe(true);
  });

  it('fails with RAFT_TRANSFER_FAILED, without waiting for its timeout, if the old leader is re-elected instead of the target', async () => {
    const calls = new Calls(clock);
    const conditions = new Conditions(calls);
    const replica = {
      id: 'a',
      leader: 'a' as string | null,
      leadership: {} as object | null,
      transferLeadership: () => ({ accepted: true, target: 'b' }),
    };
    const driver = { input: (run: () => void) => run(), time: () => ({ now: 0, wall: 0 }) };
    const transfers = new Transfers(contextWith({ replica, driver, conditions }));
    const startedAt = clock.now();
    const transfer = transfers.transferNow('b', 30_000).catch((error: unknown) => error);
    Object.assign(replica, { leader: null, leadership: null });
    conditions.poll();
    Object.assign(replica, { leader: 'a', leadership: {} });
    conditions.poll();
    expect(await transfer).toMatchObject({ code: 'RAFT_TRANSFER_FAILED' });
    expect(clock.now() - startedAt).toBeLessThan(1_000);
  });

  it('continues after its caller aborts, and the caller gets an indeterminate error', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const giveUp = new AbortController();
    const transfer = leader.stepDown({ signal: giveUp.signal });
    giveUp.abort();
    await expect(transfer).rejects.toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true });
    await until(() => !leader.isLeader);
  });

  it('is not possible from a single-node cluster', async () => {
    await using cluster = await TestCluster.start(['a']);
    const leader = await cluster.leader();
    await expect(leader.transferLeadership()).rejects.toMatchObject({ code: 'RAFT_INSUFFICIENT_PEERS' });
  });
});
