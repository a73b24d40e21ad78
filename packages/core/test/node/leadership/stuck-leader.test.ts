import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf } from '../support/cluster.js';
import { never, repeatFor, slowCluster } from '../support/slow-cluster.js';

const variant = { tags: ['variant'] };
const ignore = (call: Promise<unknown>) => void call.catch(() => {});

describe('a leader whose apply does not return', () => {
  it('names the call, and transfers leadership to the voter that is furthest ahead', async () => {
    const { a, c, lines, findings } = await slowCluster();
    ignore(a.apply({ type: 'charge', payload: 'secret', ms: { a: never } }));
    ignore(a.apply({ ms: { b: never } }));
    await after(7_000);
    const named = /the command 'charge' of the state machine \(entry \d+\) has not returned for 7 s/;
    expect(a.why()).toMatch(named);
    expect((await findings())['replication-lag']).toMatchObject({ level: 'degraded', message: named });
    await after(5_000);
    expect(c.isLeader).toBe(true);
    await c.apply({});
    expect(lines.filter(({ id, type }) => id === 'a' && type === 'charge').map(({ message }) => message)).toEqual([
      'a call of the state machine has not returned',
      'transferring leadership, because a call of the state machine has not returned',
    ]);
    expect(JSON.stringify(lines)).not.toContain('secret');
    await expect(a.stop()).rejects.toThrow(/the command 'charge' .* has not returned/);
  });

  it('transfers leadership to a voter, even if a learner is further ahead', async () => {
    const { a, b, start } = await slowCluster();
    await a.removeNode('c');
    await start('d', { peers: [] });
    await a.addNode(...placeOf('d'), { learner: true });
    ignore(a.apply({ ms: { a: never } }));
    await after(100);
    ignore(a.apply({ ms: { b: never } }));
    await after(12_000);
    expect(b.isLeader).toBe(true);
  });

  it('still gives its caller the result if the call returns after the transfer', async () => {
    const { a } = await slowCluster();
    await a.apply({ ms: { a: 25_000 } });
    expect(a.isLeader).toBe(false);
  });

  it('transfers leadership again when it is elected again, also with the highest priority', async () => {
    const { a } = await slowCluster('abc', { priorityElection: true });
    ignore(a.apply({ ms: { a: never } }));
    await after(40_000);
    expect(a.isLeader).toBe(false);
    await a.transferLeadership('a');
    await after(12_000);
    expect(a.isLeader).toBe(false);
  });
});

it.for([
  ['is slow on all members', { a: 40_000, b: 25_000, c: 22_000 }],
  ['hangs on all members', never],
  ['hangs on a follower', { b: never }],
])('a command that %s moves no leadership', async ([, ms]) => {
  const { a } = await slowCluster();
  const { term } = a;
  ignore(a.apply({ ms }));
  await after(50_000);
  expect(a.term).toBe(term);
});

it('a command that is slow on every leader moves leadership at most once for each member', variant, async () => {
  const { a, cluster } = await slowCluster();
  const { term } = a;
  await repeatFor(150_000, async () => (await cluster.leader()).apply({ leaderMs: 15_000 }));
  expect(a.term - term).toBeLessThanOrEqual(3);
});

it.for([
  [40_000, true],
  [never, false],
])('after a snapshot() of %i ms, the node is still the leader: %s', variant, async ([ms, isLeader]) => {
  const { a, hooks } = await slowCluster();
  hooks.snapshot = () => after(ms);
  ignore(a.snapshot());
  await after(100);
  ignore(a.apply({}));
  await after(65_000);
  expect(a.isLeader).toBe(isLeader);
});

it.for([25_000, 70_000])('a query of %i ms moves no leadership', async (ms) => {
  const { a } = await slowCluster();
  ignore(a.read({ type: 'report', ms }, { timeoutMs: ms + 5_000 }));
  await after(100);
  const write = a.apply({}, { timeoutMs: ms + 5_000 });
  await after(6_000);
  expect(a.why()).toContain("the query 'report'");
  await write;
  expect(a.isLeader).toBe(true);
});

describe('a stop names a restore that has not returned', () => {
  it('of a received snapshot', async () => {
    const { a, c, start, hooks } = await slowCluster('abc', { trailingLogs: 0, trailingBytes: 0 });
    await c.stop();
    await after(3_000);
    await a.apply({});
    await a.snapshot();
    hooks.restore = () => after(never);
    const restarted = await start('c');
    await after(7_000);
    expect(restarted.why()).toContain('restore() of the state machine has not returned');
    await expect(restarted.stop()).rejects.toThrow('restore() of the state machine has not returned');
  });

  it('at the start', async () => {
    const { a, cluster, start, hooks } = await slowCluster('a');
    await a.snapshot();
    await a.stop();
    hooks.restore = () => after(never);
    ignore(start('a'));
    await after(1_000);
    await expect(cluster.node('a').stop()).rejects.toThrow('restore() of the state machine has not returned');
  });
});
