import { describe, expect, it, vi } from 'vitest';
import { block } from '../../../../../tooling/vitest/virtual-clock.ts';
import { after, clock } from '../support/clock.js';
import { never, repeatFor, slowCluster } from '../support/slow-cluster.js';

const degraded = (message: string | RegExp) =>
  expect.objectContaining({ level: 'degraded', message: expect.stringMatching(message), nextStep: expect.any(String) });

describe('a slow disk', () => {
  it('is named with its figure, however many fast writes came before, and clears by itself', async () => {
    const { a, syncMs, findings, lines } = await slowCluster();
    for (let i = 0; i < 50; i++) await a.apply({});
    syncMs.b = 350;
    await repeatFor(3_000, () => a.apply({}).then(() => after(100)));
    expect([await findings('a'), await findings('b')]).toEqual([{}, { storage: degraded('takes 350 ms') }]);
    await after(11_000);
    expect(lines.find(({ message }) => message === 'the node is degraded').reason).toMatch(/^storage: .* \d+ ms$/);
    syncMs.b = 0;
    expect(await findings('b')).toEqual({});
  });

  it('is found on an idle node, but not after one slow sync', async () => {
    const { syncMs, findings } = await slowCluster('a');
    syncMs.a = 350;
    expect(await findings()).toEqual({});
    await after(21_000);
    expect(await findings()).toEqual({ storage: degraded(/3\d\d ms/) });
  });

  it('is not blamed for a blocked event loop', async () => {
    const { a, syncMs, findings } = await slowCluster('a');
    syncMs.a = 2;
    const blocker = repeatFor(20_000, () => after(1).then(() => block(300)));
    await repeatFor(5_000, () => a.apply({}));
    expect(a.stats().storageSyncP50Ms).toBeGreaterThan(100);
    const found = await findings();
    expect(Object.keys(found)).toEqual(['event-loop']);
    expect(found['event-loop'].nextStep).toContain('CPU time');
    await blocker;
  });
});

describe('a disk that stalls', () => {
  /** The leader's n-th sync takes `msOf(n)`, while it writes for this long. */
  async function written(ms: number, msOf: (n: number) => number) {
    const cluster = await slowCluster();
    let syncs = 0;
    Object.defineProperty(cluster.syncMs, 'a', { get: () => msOf(syncs), configurable: true });
    await repeatFor(ms, async () => {
      await cluster.a.apply({});
      syncs++;
      await after(200);
    });
    Object.defineProperty(cluster.syncMs, 'a', { value: 0 });
    return cluster;
  }

  it.each([
    [4, 900],
    [10, 1_500],
    [3, 400],
  ])('on one sync in %i for %i ms is named, keeps its leadership, and clears by itself', async (every, ms) => {
    const { a, findings } = await written(20_000, (n) => (n % every === 0 ? ms : 0));
    const storage = degraded(new RegExp(`stalled for \\d+ of the last 20 s, up to ${ms} ms`));
    expect([await findings('a'), await findings('b')]).toEqual([{ storage }, {}]);
    expect(a.isLeader).toBe(true);
    await after(20_000);
    expect(await findings()).toEqual({});
  });

  it('now and then is no finding', async () => {
    const { findings } = await written(30_000, (n) => (n % 40 === 0 ? 900 : 0));
    expect(await findings()).toEqual({});
  });

  it.each([0, 500])('is not the finding for an event loop that stalls, after a sync of %i ms', async (ms) => {
    const { a, syncMs, findings } = await slowCluster('a');
    syncMs.a = ms;
    await a.apply({});
    syncMs.a = 2;
    const blocker = repeatFor(25_000, () => after(1).then(() => block(400)));
    await repeatFor(22_000, () => a.apply({}));
    expect(Object.keys(await findings())).toEqual(['event-loop']);
    await blocker;
  });
});

describe('snapshots', () => {
  const fail = () => Promise.reject(new Error('no BigInt'));

  it('that fail are named until one succeeds', async () => {
    const { a, hooks, findings } = await slowCluster('a', { snapshotIntervalMs: 2_000 });
    hooks.snapshot = fail;
    await a.apply({});
    await after(75_000);
    expect(await findings()).toEqual({ snapshots: degraded(/no BigInt.*times in a row/) });
    hooks.snapshot = null;
    await after(11_000);
    expect(await findings()).toEqual({});
  });

  it('count for a minute if only a request has failed', async () => {
    const { a, hooks, findings } = await slowCluster('a');
    hooks.snapshot = fail;
    await expect(a.snapshot()).rejects.toThrow();
    expect(await findings()).toHaveProperty('snapshots');
    await after(60_000);
    expect(await findings()).toEqual({});
  });

  it.each(['snapshot', 'stream'])('that hang in the %s are named after a minute', async (step) => {
    const { a, hooks, findings } = await slowCluster('a');
    hooks[step] = () => after(never);
    a.snapshot().catch(() => {});
    await after(55_000);
    expect(await findings()).toEqual({});
    await after(6_000);
    expect(await findings()).toEqual({ snapshots: degraded('has not returned for 61 s') });
  });
});

describe('overload', () => {
  it('is named while it lasts', async () => {
    const { a, findings } = await slowCluster('a');
    await repeatFor(8_000, () => {
      for (let i = 0; i < 10; i++) a.apply({ ms: 50 }, { timeoutMs: 1_000 }).catch(() => {});
      return after(100);
    });
    expect(await findings()).toEqual({ overload: degraded(/^\d{3} calls were rejected/) });
    await after(8_000);
    expect(await findings()).toEqual({});
  });

  it("is not named for a client's own low limit", async () => {
    const { a, findings } = await slowCluster('a');
    const reject = () => a.countFailedCalls({ reason: 'RAFT_OVERLOADED', commands: 1 }, { isThrottled: true });
    await repeatFor(8_000, () => after(500).then(reject));
    expect(await findings()).toEqual({});
  });

  it('is not named for one burst, or for an import that fits', async () => {
    const { a, findings } = await slowCluster('a');
    a.countFailedCalls({ reason: 'RAFT_OVERLOADED', commands: 10_000 });
    const writes = Promise.all(Array.from({ length: 300 }, () => a.apply({ ms: 50 })));
    await after(8_000);
    expect(await findings()).toEqual({});
    await writes;
  });
});

describe.each([
  ['command', 'apply'],
  ['query', 'read'],
])('a slow %s', (kind, method) => {
  const slowLines = (lines) => lines.filter((line) => line.kind === kind);

  it.each(['ms', 'blocksMs'])('(%s) is logged once, without its payload', async (time) => {
    const { a, lines, findings } = await slowCluster('a');
    await a[method]({ type: 'quick', [time]: 90 });
    await a[method]({ type: 'reprice', payload: 'secret', [time]: 120 });
    const size = kind === 'command' ? { bytes: expect.any(Number) } : {};
    expect(slowLines(lines)).toMatchObject([{ type: 'reprice', ms: 120, ...size }]);
    expect(JSON.stringify(lines)).not.toContain('secret');
    expect(await findings()).toEqual({});
  });

  it('that recurs is logged at a limited rate, and is named in the health while it lasts', async () => {
    const { a, lines, findings } = await slowCluster('a');
    for (let i = 0; i < 20; i++) await a[method]({ type: 'reprice', ms: i === 15 ? 700 : 400 });
    expect(await findings()).toEqual({ 'state-machine': degraded(`the ${kind} 'reprice' .* took 700 ms`) });
    await after(30_000);
    expect(slowLines(lines).map(({ omitted }) => omitted)).toEqual([...Array(5), 15]);
    expect(slowLines(lines).at(-1).ms).toBe(700);
    expect(await findings()).toEqual({});
  });

  it.each([0, 1])('that blocks the event loop and then waits for %i ms is named as the cause', async (ms) => {
    const { a, findings } = await slowCluster('a');
    for (let i = 0; i < 3; i++) await a[method]({ type: 'reprice', blocksMs: 600, ms }).then(() => after(200));
    expect(await findings()).toEqual({ 'event-loop': degraded(`the ${kind} 'reprice' .* blocked it for 600 ms`) });
  });
});

it("a report keeps a program's own check that has the name of a built-in one", async () => {
  const { a } = await slowCluster('a');
  a.addHealthCheck('snapshots', () => ({ level: 'healthy', message: 'mine' }));
  await a.healthCheck();
  const { checks } = (await a.memberReport('a')).health;
  expect(checks.filter(({ name }) => name === 'snapshots')).toMatchObject([{ message: 'mine' }]);
});

it('a report has the round trip of a link that has turned slow, and not that of one late response', async () => {
  const { a, cluster } = await slowCluster();
  const { transport } = cluster.node('b').parts.options;
  const send = transport.send.bind(transport);
  const delay = (ms: () => number) =>
    vi.spyOn(transport, 'send').mockImplementation((to, message) => {
      clock.setTimer(() => send(to, message), to === 'a' && message.type === 'callResponse' ? ms() : 0);
    });
  const roundTrips = async () => (await a.memberReport('a')).links.map(({ roundTripMs }) => Math.round(roundTripMs));
  const once = [500];
  delay(() => once.pop() ?? 0);
  await repeatFor(12_000, () => after(500).then(async () => expect(await roundTrips()).toEqual([0, 0])));
  delay(() => 500);
  await after(14_000);
  expect(await roundTrips()).toEqual([500, 0]);
  delay(() => never);
  await after(15_000);
  expect((await roundTrips())[0]).toBeGreaterThan(3_000);
  // A new connection does not inherit the requests that the old one has lost.
  const { peers } = a.parts.lifecycle.live;
  peers.unreachable('b', 'closed');
  peers.connected('b');
  expect(await roundTrips()).toEqual([500, 0]);
});

it('a pause that costs an election is not logged as a lost quorum', async () => {
  const { lines, cluster } = await slowCluster();
  block(3_000);
  await after(5_000);
  await cluster.leader();
  expect(lines.filter(({ message }) => message.includes('network'))).toEqual([]);
});
