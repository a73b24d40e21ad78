import { describe, expect, it } from 'vitest';
import type { RaftEvent } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

const abc = ['a', 'b', 'c'];

describe('a client session', () => {
  it('gives results like apply, also to many commands at once', async () => {
    await using cluster = await TestCluster.start(abc);
    const follower = await cluster.follower();
    const session = follower.session();
    const results = await Promise.all(Array.from({ length: 300 }, () => session.apply({ add: 1 })));
    expect(results.map(({ value }) => value)).toEqual(Array.from({ length: 300 }, (_, i) => i + 1));
    expect(new Set(results.map(({ index }) => index)).size).toBe(300);
  });

  it('applies a forwarded command exactly once across a leader change', async () => {
    await using cluster = await TestCluster.start(abc);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const session = follower.session();
    await session.apply({ add: 1 });
    cluster.network.isolate(leader.nodeId);
    const results = await Promise.all(Array.from({ length: 20 }, () => session.apply({ add: 1 })));
    expect(results.map(({ value }) => value).sort((a, b) => a - b)).toEqual(
      Array.from({ length: 20 }, (_, i) => i + 2),
    );
    expect((await follower.read('total')).value).toBe(21);
  });

  it('gets the same rejection from the state machine on every retry', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const refused = { code: 'RAFT_COMMAND_REJECTED', details: { reason: { given: -1 } }, indeterminate: false };
    await expect(node.session({ id: 's' }).apply({ add: -1 })).rejects.toMatchObject(refused);
    await expect(node.apply({ add: -1 }, { session: { id: 's', sequence: 1 } })).rejects.toMatchObject(refused);
  });

  it("fails with RAFT_SESSION_CONFLICT once another client has resumed the same session id, and the new client's commands succeed", async () => {
    await using cluster = await TestCluster.start(abc);
    const first = cluster.node('a').session({ id: 'worker' });
    await first.apply({ add: 1 });
    const second = cluster.node('b').session({ id: first.id });
    expect((await second.apply({ add: 1 })).value).toBe(2);
    await expect(first.apply({ add: 1 })).rejects.toMatchObject({
      code: 'RAFT_SESSION_CONFLICT',
      indeterminate: false,
      details: { session: 'worker' },
    });
    expect((await cluster.node('c').read('total')).value).toBe(2);
  });

  it('can be handed to apply, for code that only knows the node', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const session = node.session({ id: 's' });
    await node.apply({ add: 1 }, { session });
    const { index } = await node.apply({ add: 1 }, { session });
    expect(await node.apply({ add: 1 }, { session: { id: 's', sequence: 2 } })).toMatchObject({ value: 2, index });
  });

  it('fails each call at its own deadline, without effect, while there is no leader', async () => {
    await using cluster = new TestCluster(abc);
    const node = await cluster.start('a');
    const session = node.session();
    const settled = await Promise.allSettled([50, 100].map((timeoutMs) => session.apply({ add: 1 }, { timeoutMs })));
    for (const outcome of settled) {
      expect(outcome).toMatchObject({ reason: { code: 'RAFT_ELECTION_TIMEOUT', indeterminate: false } });
    }
    const pending = session.apply({ add: 1 });
    await Promise.all([cluster.start('b'), cluster.start('c')]);
    expect((await pending).value).toBe(1);
  });

  it('names the sequence number of a command with an unknown outcome, so that it can be retried', async () => {
    await using cluster = await TestCluster.start(abc);
    const leader = await cluster.leader();
    const session = leader.session();
    await session.apply({ add: 1 });
    cluster.network.isolate(leader.nodeId);
    const error = await session.apply({ add: 1 }, { timeoutMs: 20 }).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ indeterminate: true, details: { session: session.id, sequence: 2 } });
    cluster.network.heal();
    await session.apply({ add: 1 });
    const numbered = { session: { id: session.id, sequence: 2 } };
    expect((await cluster.node('b').apply({ add: 1 }, numbered)).value).toBe(2);
    expect((await cluster.node('c').apply({ add: 1 }, numbered)).value).toBe(2);
  });

  it('can be opened after it was rejected because the node was overloaded', async () => {
    await using cluster = await TestCluster.start(['a'], { maxPendingProposals: 1 });
    const node = await cluster.leader();
    const session = node.session();
    // Opening a session is an urgent command, so the extra room for urgent commands must be filled too.
    const before = [node.apply({ add: 1 }), node.apply({ add: 1 }, { urgent: true })];
    await expect(session.apply({ add: 1 })).rejects.toMatchObject({ code: 'RAFT_OVERLOADED' });
    await Promise.all(before);
    expect((await session.apply({ add: 1 })).value).toBe(3);
  });

  it('settles its pending calls when the node stops', async () => {
    await using cluster = await TestCluster.start(abc);
    const leader = await cluster.leader();
    const session = leader.session();
    await session.apply({ add: 1 });
    cluster.network.isolate(leader.nodeId);
    const settled = Promise.allSettled([
      session.apply({ add: 1 }),
      leader.session().apply({ add: 1 }),
      leader.apply({ add: 1 }, { session: { id: 'other', sequence: 1 } }),
    ]);
    await leader.stop({ graceful: false });
    for (const outcome of await settled) expect(outcome).toMatchObject({ reason: { code: 'RAFT_STOPPED' } });
    await expect(session.apply({ add: 1 })).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });
});

describe('a command with a caller-assigned sequence number', () => {
  it('is applied once despite retries, and gets the same response from every node', async () => {
    await using cluster = await TestCluster.start(abc);
    const session = { id: '0191-client', sequence: 1 };
    const first = await cluster.node('a').apply({ add: 5 }, { session });
    await cluster.node('b').apply({ add: 1 });
    for (const id of abc) expect(await cluster.node(id).apply({ add: 5 }, { session })).toEqual(first);
    expect((await cluster.node('c').read('total')).value).toBe(6);
  });

  it('is applied once when it is sent many times at once', async () => {
    await using cluster = await TestCluster.start(abc);
    const session = { id: 'impatient', sequence: 1 };
    const answers = await Promise.all(
      Array.from({ length: 30 }, (_, i) => cluster.node(abc[i % 3]!).apply({ add: 1 }, { session })),
    );
    for (const answer of answers) expect(answer).toEqual(answers[0]);
    expect((await cluster.node('a').read('total')).value).toBe(1);
  });

  it('is rejected when its number belongs to another command', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const session = { id: 's', sequence: 1 };
    await node.apply({ add: 1 }, { session });
    await expect(node.apply({ add: 2 }, { session })).rejects.toMatchObject({
      code: 'RAFT_SESSION_CONFLICT',
      httpStatus: 409,
      indeterminate: false,
    });
  });

  it.each([
    ['', 1],
    ['a b', 1],
    ['x'.repeat(129), 1],
    ['s', 0],
    ['s', 1.5],
    ['s', 2 ** 48],
  ])('is rejected if its session id %j or its sequence number %d is invalid', async (id, sequence) => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const refused = { code: 'RAFT_INVALID_COMMAND' };
    await expect(node.apply({ add: 1 }, { session: { id, sequence } })).rejects.toMatchObject(refused);
  });

  it('is applied exactly once also when several are submitted together', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const commands = [{ add: 1 }, { add: 2 }, { add: 3 }];
    const session = { id: 's', sequence: 4 };
    await node.applyMany(commands, { session });
    const again = await node.applyMany(commands, { session });
    expect(again.map((outcome) => outcome.status === 'fulfilled' && outcome.value.value)).toEqual([1, 3, 6]);
  });

  it('returns its original result when a whole applyMany call of 300 commands is repeated', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const commands = Array.from({ length: 300 }, () => ({ add: 1 }));
    const first = await node.applyMany(commands, { session: { id: 's', sequence: 1 } });
    expect(first.every(({ status }) => status === 'fulfilled')).toBe(true);
    expect(await node.applyMany(commands, { session: { id: 's', sequence: 1 } })).toEqual(first);
  });
});

describe('an expired session', () => {
  it('is reported as expired on every node, and nothing is applied a second time', async () => {
    await using cluster = await TestCluster.start(abc, { sessionTtlMs: 50 });
    const events: RaftEvent[] = [];
    cluster.node('b').on('session.expired', (event) => events.push(event));
    const session = cluster.node('a').session({ id: 'idle' });
    await session.apply({ add: 1 });
    await after(60);
    await cluster.node('b').apply({ add: 0 });
    expect(events).toMatchObject([{ data: { session: 'idle' } }]);
    const expired = { code: 'RAFT_SESSION_EXPIRED', httpStatus: 410, retryable: false };
    await expect(session.apply({ add: 1 })).rejects.toMatchObject({ ...expired, indeterminate: false });
    for (const id of abc) {
      const again = cluster.node(id).apply({ add: 1 }, { session: { id: 'idle', sequence: 1 } });
      await expect(again).rejects.toMatchObject({ ...expired, indeterminate: true });
    }
    expect((await cluster.node('c').read('total')).value).toBe(1);
    expect((await cluster.node('a').session({ id: 'idle' }).apply({ add: 1 })).value).toBe(2);
  });
});

it('a command whose session expires in flight fails with an indeterminate RAFT_SESSION_EXPIRED', async () => {
  await using cluster = await TestCluster.start(abc, { sessionTtlMs: 50 });
  const old = await cluster.leader();
  const session = old.session();
  await session.apply({ add: 1 });
  cluster.network.isolate(old.nodeId);
  const applied = session.apply({ add: 1 }).catch((error: unknown) => error);
  await until(() => !old.isLeader);
  await after(1_000);
  await (await cluster.leader()).apply({ add: 0 });
  cluster.network.heal();
  expect(await applied).toMatchObject({ code: 'RAFT_SESSION_EXPIRED', indeterminate: true });
});

describe('sessions survive', () => {
  const tiny = {
    snapshotThreshold: 20,
    snapshotMinBytes: 0,
    trailingLogs: 0,
    trailingBytes: 1,
    snapshotChunkBytes: 16,
  };
  const session = { id: 'client', sequence: 1 };

  it('a restart of all nodes, from the log and from a snapshot', async () => {
    for (const overrides of [{}, tiny]) {
      await using cluster = await TestCluster.start(abc, overrides);
      const first = await cluster.node('a').apply({ add: 1 }, { session });
      for (let i = 0; i < 60; i++) await cluster.node('b').apply({ add: 1 });
      await Promise.all(abc.map((id) => cluster.node(id).stop({ graceful: false })));
      await Promise.all(abc.map((id) => cluster.start(id)));
      for (const id of abc) expect(await cluster.node(id).apply({ add: 1 }, { session })).toEqual(first);
      expect((await cluster.node('c').read('total')).value).toBe(61);
    }
  });

  it('the transfer to another node in a snapshot', async () => {
    await using cluster = await TestCluster.start(abc, tiny);
    const follower = await cluster.follower();
    await follower.stop();
    cluster.nodes.delete(follower.nodeId);
    const leader = await cluster.leader();
    const first = await leader.apply({ add: 1 }, { session });
    for (let i = 0; i < 100; i++) await leader.apply({ add: 1 });
    await until(() => leader.stats().firstLogIndex > 50);
    const restarted = await cluster.start(follower.nodeId);
    expect(await restarted.apply({ add: 1 }, { session })).toEqual(first);
    expect(cluster.machine(follower.nodeId).restores).toBeGreaterThan(0);
    expect((await restarted.read('total')).value).toBe(101);
  });
});
