import { KvClient } from '@raft/kv';
import { describe, expect, it, vi } from 'vitest';
import { range } from '../../vitest/lists.ts';
import { after as elapse } from '../../vitest/virtual-clock.ts';
import { expectTruthful } from './expectations.ts';
import { clock } from './time.ts';
import { atOnce, besideMap, closedLoop, counted, outcomeOf, send, startWorld, steady } from './world.ts';

vi.mock('../../../packages/base/src/time/client-timers.ts', async () => (await import('./time.ts')).clientTimers);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));
// The server's time slices.
vi.stubGlobal('performance', { now: clock.now });

/** For the loads that a queue in front of the log would harm: see the known limits in the README of `work-limit/`. */
const unlimited = { limitApplyBacklog: false };

describe.each([0, 20, 1_000])(
  'without the limit, after a command of %i ms, a burst that fits into its timeout',
  (ms) => {
    async function startWith(how = {}, command = { ms }) {
      const world = await startWorld({ ...unlimited, ...how });
      if (ms > 0) await Promise.all([world.nodes.a.apply(command), world.nodes.b.apply(command)]);
      return world;
    }

    it('is served without a quorum once it has been committed', async () => {
      const { nodes } = await startWith();
      const burst = atOnce(500, () => nodes.b.apply({ ms: 20 }));
      await elapse(1_000);
      await Promise.all([nodes.a, nodes.c].map((node) => node.stop({ graceful: false })));
      expect(counted(await burst)).toEqual({ ok: 500 });
    });

    it('is applied although its node stops first', async () => {
      const { nodes, applied } = await startWith();
      void atOnce(500, (n) => nodes.b.apply({ ms: 20, n }));
      await nodes.b.stop({ timeoutMs: 500 });
      await elapse(11_000);
      expect(applied.a).toHaveLength(500);
    });

    it('outlasts a transfer, even with `term`', async () => {
      const { nodes } = await startWith();
      const burst = atOnce(500, () => nodes.a.apply({ ms: 20 }, { term: nodes.a.term }));
      await elapse(100);
      await nodes.a.transferLeadership('b');
      expect(counted(await burst)).toEqual({ ok: 500 });
    });

    it('lets no lease expire whose refresh follows it', async () => {
      const { nodes } = await startWith({ hasMap: true }, besideMap({ ms }));
      const kv = new KvClient(nodes.b);
      const { id } = await kv.grant({ ttlMs: 3_000 });
      const burst = atOnce(250, () => nodes.b.apply(besideMap({ ms: 20 })));
      const refreshes = await steady(6, 1, () => kv.keepAlive(id, { urgent: false }));
      expect(counted([...refreshes, ...(await burst)])).toEqual({ ok: 256 });
    });
  },
);

describe('by default, the commands of a burst that are still queued fail definitely', () => {
  it.each([
    ['when their node stops', ({ b }) => b.stop({ timeoutMs: 500 })],
    ['at a transfer, if they have `term`', ({ a }) => a.transferLeadership('c')],
  ])('%s', async (_, disturb) => {
    const { nodes, applied } = await startWorld();
    const burst = atOnce(500, (n) => nodes.b.apply({ ms: 20, n }, { term: nodes.b.term }));
    await elapse(100);
    await disturb(nodes);
    const outcomes = await burst;
    await elapse(2_000);
    const { ok = 0, unknown = 0 } = counted(outcomes);
    expect(unknown).toBeLessThan(50);
    expect(applied.a.length).toBeLessThanOrEqual(ok + unknown);
    expectTruthful(outcomes, applied.a, 1);
  });
});

it('a burst of costly and then cheap commands is not overtaken by a later import on another member', async () => {
  const { nodes } = await startWorld();
  await nodes.b.apply({ ms: 200 });
  const burst = atOnce(1_020, (i) => nodes.b.apply({ ms: i < 20 ? 200 : 0 }));
  await elapse(1_000);
  void atOnce(1_000, () => nodes.a.apply({ ms: 40 }, { timeoutMs: 60_000 }));
  expect(counted(await burst)).toEqual({ ok: 1_020 });
});

it('without the limit, a cheap burst beside busy callers of costly commands enters the log at once', async () => {
  const { nodes } = await startWorld(unlimited);
  const callers = closedLoop(4, 5, () => nodes.a.apply({ ms: 50 }));
  await elapse(4_000);
  const burst = atOnce(2_000, () => nodes.a.apply({}, { term: nodes.a.term }));
  await elapse(20);
  await nodes.a.transferLeadership('b');
  expect(counted(await burst)).toEqual({ ok: 2_000 });
  await callers;
});

it('without the limit, a cheap burst behind a long run of costly commands enters the log at once', async () => {
  const { nodes, applied } = await startWorld(unlimited);
  void atOnce(20, () => nodes.b.apply({ ms: 500 }));
  await elapse(4_000);
  void atOnce(2_000, (n) => nodes.b.apply({ n }));
  await elapse(100);
  await nodes.b.stop({ graceful: false });
  await elapse(7_000);
  expect(applied.a).toHaveLength(2_000);
});

it.for(['term', 'forward'])(
  'without the limit, commands with `%s` outlast a passing slowdown and a transfer',
  async (option) => {
    const { nodes, slowness } = await startWorld(unlimited);
    const options = option === 'term' ? { term: nodes.a.term } : { forward: false };
    slowness.a = 50;
    const outcomes = steady(6, 100, () => nodes.a.apply({ ms: 2 }, options));
    await elapse(6_100);
    await nodes.a.transferLeadership('b');
    slowness.a = 1;
    expect(counted(await outcomes)).toEqual({ ok: 600 });
  },
);

it.for([
  ['bbb', 90, {}],
  ['abc', 80, {}],
  ['aab', 70, {}],
  ['abc', 90, unlimited],
])('callers on %s are served while they wait for %i percent of their timeout, with %o', async ([ids, percent, how]) => {
  const { nodes } = await startWorld(how);
  const outcomes = await closedLoop(2.5 * percent, 15, (i) =>
    nodes[ids[i % 3]].apply({ ms: 20 }, { timeoutMs: 5_000 }),
  );
  expect(counted(outcomes)).toEqual({ ok: outcomes.length });
});

it('without the limit, commands outlast a passing slowdown that is followed by an outage', async () => {
  const { nodes, slowness } = await startWorld(unlimited);
  slowness.b = 50;
  void elapse(4_000).then(() => Object.assign(slowness, { b: 1 }));
  const sent = await send(3.9, 100, () => nodes.b.apply({ ms: 2 }, { timeoutMs: 10_000 }));
  await elapse(50);
  await Promise.all([nodes.a, nodes.c].map((node) => node.stop({ graceful: false })));
  expect(counted(await Promise.all(sent))).toEqual({ ok: 390 });
});

it('without the limit, the commands of a member that applies too slowly are applied by the others after its stop', async () => {
  const { nodes, slowness, applied } = await startWorld(unlimited);
  slowness.b = 10;
  await send(10, 100, (n) => nodes.b.apply({ ms: 5, n }, { timeoutMs: 10_000 }));
  await nodes.b.stop();
  expect(applied.a).toHaveLength(1_000);
});

it('without the limit, committed commands of a session keep no later ones out of the log after a transfer', async () => {
  const { nodes, applied } = await startWorld(unlimited);
  const session = nodes.b.session();
  const first = atOnce(500, (n) => session.apply({ ms: 20, n }));
  await elapse(1_000);
  await nodes.a.transferLeadership('c');
  await elapse(100);
  const later = atOnce(100, (i) => session.apply({ n: 500 + i }));
  await elapse(100);
  await Promise.all([nodes.a, nodes.c].map((node) => node.stop({ graceful: false })));
  expect(counted([...(await first), ...(await later)])).toEqual({ ok: 600 });
  expect(applied.b).toEqual(range(600));
});

it('without the limit, large commands that a slow former leader has yet to apply keep no later ones out of the log', async () => {
  const { nodes, slowness, applied } = await startWorld(unlimited);
  slowness.a = 50;
  const padding = 'x'.repeat(64_000);
  const burst = atOnce(100, (n) => nodes.a.apply({ ms: 5, n, padding }));
  await elapse(100);
  await nodes.a.transferLeadership('b');
  await elapse(4_200);
  expect(applied.b).toEqual(range(100));
  expect(counted(await burst)).toEqual({ ok: 100 });
});

it('an import of large commands that just fits into its timeout outlasts a transfer', async () => {
  const { nodes } = await startWorld();
  const session = nodes.a.session();
  const padding = 'x'.repeat(65_536);
  const importing = atOnce(280, () => session.apply({ ms: 100, padding }));
  await elapse(300);
  await nodes.a.transferLeadership('b');
  expect(counted(await importing)).toEqual({ ok: 280 });
});

it('an import of large commands is not judged by a passing slowdown around a transfer', async () => {
  const { nodes, slowness } = await startWorld();
  const session = nodes.a.session();
  const padding = 'x'.repeat(65_536);
  slowness.a = 17;
  void elapse(12_000).then(() => Object.assign(slowness, { a: 1 }));
  const importing = atOnce(245, () => session.apply({ ms: 10, padding }));
  await elapse(300);
  await nodes.a.transferLeadership('b');
  expect(counted(await importing)).toEqual({ ok: 245 });
});

it('a barrier on a distant member that is writing takes no longer than on an idle one', async () => {
  const { nodes } = await startWorld({ delayMs: 100 });
  const idle = await outcomeOf(nodes.b.barrier());
  const barrier = () => nodes.b.barrier({ timeoutMs: idle.ms + 50 });
  const [barriers] = await Promise.all([steady(2, 13, barrier), steady(2, 100, () => nodes.b.apply({}))]);
  expect(counted(barriers)).toEqual({ ok: 26 });
});

it("a client's import of large commands is served if it fits into a long timeout", { tags: ['variant'] }, async () => {
  const client = await (await startWorld()).connect('a');
  const padding = 'x'.repeat(32_000);
  expect(counted(await atOnce(1_500, () => client.apply({ ms: 60, padding }, { timeoutMs: 150_000 })))).toEqual({
    ok: 1_500,
  });
});

it('without the limit, large commands that have timed out keep no later ones out of the log', {
  tags: ['variant'],
}, async () => {
  const { nodes } = await startWorld(unlimited);
  const padding = 'x'.repeat(32_000);
  await send(6, 140, (i) => nodes.a.apply({ ms: i === 600 ? 8_000 : 10, padding }, { timeoutMs: 3_000 }));
  const later = await send(6, 20, () => nodes.a.apply({}, { timeoutMs: 15_000 }));
  await elapse(500);
  await Promise.all([nodes.b, nodes.c].map((node) => node.stop({ graceful: false })));
  expect(counted(await Promise.all(later))).toEqual({ ok: 120 });
});

it('reads that are due together do not wait for a later command', async () => {
  const { nodes } = await startWorld();
  const first = nodes.a.apply({ ms: 3_000 });
  await elapse(100);
  const reads = atOnce(500, () => nodes.a.read({ ms: 1 }, { timeoutMs: 5_000 }));
  await elapse(400);
  await Promise.all([first, nodes.a.apply({ ms: 3_000 })]);
  expect(counted(await reads)).toEqual({ ok: 500 });
});

it('reads that take most of the time are served beside an import', async () => {
  const { nodes } = await startWorld();
  void atOnce(30, () => nodes.a.apply({ ms: 400 }));
  const read = () => nodes.a.read({ ms: 5 }, { consistency: 'local', timeoutMs: 2_000 });
  expect(counted(await steady(12, 130, read))).toEqual({ ok: 1_560 });
});

it('a call that waits only for a slow sync is not rejected', async () => {
  const world = await startWorld({ ids: 'a' });
  Object.defineProperty(world, 'syncMs', { get: () => (world.member('a').writes % 5 === 0 ? 350 : 3) });
  expect(counted(await steady(6, 50, () => world.nodes.a.apply({}, { timeoutMs: 500 })))).toEqual({ ok: 300 });
});

it('without the limit, a spike of slow commands is applied in order, and the health shows the lag', async () => {
  const { nodes, applied } = await startWorld(unlimited);
  const spike = await steady(6, 250, (n) => nodes.a.apply({ ms: 20, n }, { timeoutMs: 3_000 }));
  await elapse(10_000);
  expect(JSON.stringify(await nodes.a.healthCheck())).toContain('the state machine is too slow');
  await elapse(12_000);
  expect(applied.a).toHaveLength(1_500);
  expectTruthful(spike, applied.a, 1);
});

it('limitApplyBacklog is in effect unless a running member has it off', async () => {
  const { nodes } = await startWorld();
  async function loggedAtOnce(ids, limitApplyBacklog) {
    for (const id of ids) await nodes[id].updateConfig({ limitApplyBacklog });
    await elapse(10);
    const { commitIndex } = nodes.a.clusterInfo();
    const burst = atOnce(200, () => nodes.a.apply({ ms: 20 }));
    await elapse(100);
    const logged = nodes.a.clusterInfo().commitIndex - commitIndex;
    expect(counted(await burst)).toEqual({ ok: 200 });
    return logged;
  }
  expect(await loggedAtOnce('', true)).toBeLessThan(50);
  expect(await loggedAtOnce('c', false)).toBe(200);
  expect(await loggedAtOnce('c', true)).toBeLessThan(50);
  expect(await loggedAtOnce('a', false)).toBe(200);
});
