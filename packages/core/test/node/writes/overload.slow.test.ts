import { describe, expect, it } from 'vitest';
import type { RaftError } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

const abc = ['a', 'b', 'c'];

/** How many calls ended with each code, `ok` for those that resolved. */
async function outcomes(calls: readonly Promise<unknown>[]): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const outcome of await Promise.allSettled(calls)) {
    const code = outcome.status === 'fulfilled' ? 'ok' : (outcome.reason as RaftError).code;
    counts[code] = (counts[code] ?? 0) + 1;
  }
  return counts;
}

function many(count: number, call: () => Promise<unknown>): Promise<unknown>[] {
  return Array.from({ length: count }, call);
}

describe('without a quorum', () => {
  it('100,000 concurrent proposals: more are rejected at once, all settle by their deadline, and the cluster works again', async () => {
    await using cluster = await TestCluster.start(abc);
    const leader = await cluster.leader();
    const others = abc.filter((id) => id !== leader.nodeId);
    for (const id of others) cluster.network.isolate(id);
    await until(() => leader.leader === null);
    const calls = many(100_000, () => leader.apply({ add: 1 }, { timeoutMs: 1_000 }));
    await expect(leader.apply({ add: 1 })).rejects.toMatchObject({
      code: 'RAFT_OVERLOADED',
      retryable: true,
      httpStatus: 429,
      details: { retryAfterMs: expect.any(Number) },
    });
    expect(await outcomes(calls)).toEqual({ RAFT_ELECTION_TIMEOUT: 100_000 });
    expect(leader.stats().inflightProposals).toBe(0);
    cluster.network.heal();
    expect((await leader.apply({ add: 1 })).value).toBe(1);
  }, 120_000);

  it('appended commands whose calls have ended do not count against the limit of pending calls', async () => {
    await using cluster = await TestCluster.start(abc, { maxPendingProposals: 10 });
    const leader = await cluster.leader();
    cluster.network.isolate(leader.nodeId);
    expect(await outcomes(many(10, () => leader.apply({ add: 1 }, { timeoutMs: 5 })))).toEqual({ RAFT_TIMEOUT: 10 });
    cluster.network.heal();
    expect((await leader.apply({ add: 1 })).value).toBe(11);
  });

  it("commands that wait for a session to open are bounded by the node's limit of pending calls", async () => {
    await using cluster = new TestCluster(abc, { maxPendingProposals: 10 });
    const session = (await cluster.start('a')).session();
    for (let round = 0; round < 2; round++) {
      const calls = many(12, () => session.apply({ add: 1 }, { timeoutMs: 100 }));
      expect(await outcomes(calls)).toEqual({ RAFT_ELECTION_TIMEOUT: 10, RAFT_OVERLOADED: 2 });
    }
  });

  it('a call that may not be forwarded is rejected at once, however many others wait for a leader', async () => {
    await using cluster = new TestCluster(abc);
    const node = await cluster.start('a');
    const waiting = outcomes(many(10_000, () => node.apply({ add: 1 }, { timeoutMs: 1_000 })));
    await expect(node.apply({ add: 1 }, { forward: false })).rejects.toMatchObject({ code: 'RAFT_NO_LEADER' });
    expect(node.stats().inflightProposals).toBe(10_000);
    await waiting;
  });
});

describe('an overloaded node', () => {
  it('rejects further commands, also while the pending ones are being forwarded', async () => {
    await using cluster = await TestCluster.start(abc, { maxPendingProposals: 10 });
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await until(() => follower.leader === leader.nodeId);
    const first = outcomes(many(10, () => follower.apply({ add: 1 }, { timeoutMs: 50 })));
    cluster.network.isolate(leader.nodeId);
    // They are forwarded in the next event-loop iteration.
    await new Promise((resolve) => setImmediate(resolve));
    await new Promise((resolve) => setImmediate(resolve));
    expect(await outcomes(many(3, () => follower.apply({ add: 1 })))).toEqual({ RAFT_OVERLOADED: 3 });
    expect(await first).toEqual({ RAFT_TIMEOUT: 10 });
    cluster.network.heal();
    await after(5_000);
    expect(await outcomes(many(10, () => follower.apply({ add: 1 })))).toEqual({ ok: 10 });
  });

  it('100,000 concurrent proposals: bounded memory, fast typed rejection, heartbeats go on', async () => {
    const maxMemoryBytes = 5_000_000;
    await using cluster = await TestCluster.start(abc, {
      maxMemoryBytes,
      logCacheBytes: 100_000,
      maxAppendBytes: 1_000_000,
    });
    const leader = await cluster.leader();
    await leader.apply({ add: 0 });
    const { term } = leader;
    const calls = many(100_000, () => leader.apply({ add: 1, pad: 'x'.repeat(100) } as { add: number }));
    expect(leader.stats().memoryBytes).toBeLessThan(maxMemoryBytes);
    const { ok = 0, RAFT_OVERLOADED: refused = 0 } = await outcomes(calls);
    expect(ok + refused).toBe(100_000);
    expect(Math.min(ok, refused)).toBeGreaterThan(1_000);
    expect((await leader.read('total')).value).toBe(ok);
    expect(leader).toMatchObject({ isLeader: true, term });
  });

  it('keeps leading: heartbeats do not wait for commands', async () => {
    await using cluster = await TestCluster.start(abc);
    const leader = await cluster.leader();
    const { term } = leader;
    const follower = await cluster.follower();
    const calls = [leader, follower].flatMap((node) => many(20_000, () => node.apply({ add: 1 })));
    expect(await outcomes(calls)).toEqual({ ok: 40_000 });
    expect((await follower.read('total')).value).toBe(40_000);
    expect(leader.isLeader).toBe(true);
    expect(leader.term).toBe(term);
  });
});

describe('a command that is too large', () => {
  it("only for the leader is rejected with the leader's limit, and the rest of its batch is applied", async () => {
    await using cluster = new TestCluster(abc);
    for (const id of abc) await cluster.start(id, { maxCommandBytes: id === 'b' ? 1_000 : 100 });
    const a = cluster.node('a');
    const b = cluster.node('b');
    const leader = await cluster.leader();
    if (leader === b) await b.transferLeadership('a');
    await until(() => b.leader !== null && b.leader !== 'b');
    const large = { add: 1, pad: 'x'.repeat(500) };
    const [small, refused, session] = await Promise.allSettled([
      b.apply({ add: 1 }),
      b.apply(large),
      b.apply({ add: 1 }, { session: { id: 'x'.repeat(128), sequence: 1 } }),
    ]);
    expect(small).toMatchObject({ status: 'fulfilled' });
    expect(session).toMatchObject({ status: 'fulfilled' });
    expect(refused).toMatchObject({
      reason: { code: 'RAFT_COMMAND_TOO_LARGE', httpStatus: 413, details: { maxCommandBytes: 100 } },
    });
    expect((await a.read('total')).value).toBe(2);
  });
});
