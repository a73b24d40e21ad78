import { cron, elect, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { describe, expect, it, vi } from 'vitest';
import { after as elapse } from '../../vitest/virtual-clock.ts';
import { expectBystandersServed, expectTruthful } from './expectations.ts';
import { soundLoads } from './sound-loads.ts';
import { clock } from './time.ts';
import { atOnce, besideMap, counted, outcomeOf, send, startWorld as startAnyWorld, steady } from './world.ts';

vi.mock('../../../packages/base/src/time/client-timers.ts', async () => (await import('./time.ts')).clientTimers);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));
// The server's time slices.
vi.stubGlobal('performance', { now: clock.now });

const variant = { tags: ['variant'] };
const targetOf = (form, world, id) => (form === 'node' ? world.nodes[id] : world.connect(id));

describe.each(['node', 'client'])('through a %s, with limitApplyBacklog', (form) => {
  const startWorld = (how = {}) => startAnyWorld({ ...how, limitApplyBacklog: true });

  async function survivesSpike({ via = 'a', ms = 20, timeoutMs = 3_000, times = 5, withinMs, ...how }) {
    const world = await startWorld(how);
    const targets = await Promise.all([...via].map((id) => targetOf(form, world, id)));
    const capacity = 1_000 / ms;
    const write = (i, n) => targets[i % via.length].apply({ ms, n }, { timeoutMs });
    const bystanders = expectBystandersServed(targets[0], 8, withinMs);
    const sent = await send(8, times * capacity, (n) => write(n, n));
    await send(2, capacity / 2, write);
    const later = await steady(2, capacity / 2, write);
    const spike = await Promise.all(sent);
    await bystanders;

    const { ok, RAFT_OVERLOADED: rejected } = counted(spike);
    expect(ok).toBeGreaterThan(0.9 * 8 * capacity);
    expect(ok + rejected, JSON.stringify(counted(spike))).toBeGreaterThan(0.98 * spike.length);
    expect(spike.find(({ code }) => code === 'RAFT_OVERLOADED').error.details.retryAfterMs).toBeGreaterThan(0);
    expect(counted(later)).toEqual({ ok: later.length });
    expectTruthful(spike, world.applied.a, via.length);
  }

  it('a spike is served at the capacity, its excess is rejected, and it ends when it ends', () => survivesSpike({}));

  it.for([
    { via: 'b' },
    { via: 'abc' },
    { isSynchronous: true },
    { timeoutMs: 500 },
    { times: 25 },
    { ms: 2, times: 2.5, timeoutMs: 2_000 },
    { ms: 200, timeoutMs: 5_000 },
    { ids: 'abcdefghi', via: 'abcdefghi', timeoutMs: 5_000, withinMs: 1_500 },
    { via: 'b', delayMs: 100, timeoutMs: 5_000, withinMs: 2_500 },
  ])('so is a spike with %j', variant, survivesSpike);

  it('a call with a short timeout behind an import is rejected', async () => {
    const target = await targetOf(form, await startWorld(), 'a');
    const burst = atOnce(300, () => target.apply({ ms: 20 }));
    await elapse(2_000);
    expect((await outcomeOf(target.apply({}, { timeoutMs: 1_000 }))).code).toBe('RAFT_OVERLOADED');
    expect(counted(await burst)).toEqual({ ok: 300 });
  });

  it.for([2_000, 30_000])(
    'cron, a job and an election outlast a spike with timeouts of %i ms',
    variant,
    async (timeoutMs) => {
      const target = await targetOf(form, await startWorld({ hasMap: true }), 'b');
      const kv = new KvClient(target);
      const leadership = await elect(kv, 'leader');
      const tick = vi.fn();
      const handler = vi.fn(() => elapse(12_000));
      const onError = vi.fn();
      const jobs = queue(kv, 'jobs', { ackWithinMs: 5_000 });
      await jobs.push(1);
      const worker = jobs.work(handler, { onError });
      const schedule = cron(kv, 'report', '*/3 * * * * *', tick, { onError });
      await elapse(500);
      tick.mockClear();
      const sent = await send(30, 100, () => target.apply(besideMap({ ms: 50 }), { timeoutMs }));
      expect(tick.mock.calls.length).toBeGreaterThanOrEqual(9);
      expect(counted(await Promise.all(sent)).RAFT_OVERLOADED).toBeGreaterThan(1_000);
      await Promise.all([worker.stop(), schedule.stop()]);
      expect(leadership.isHeld()).toBe(true);
      expect(handler).toHaveBeenCalledOnce();
      expect(onError).not.toHaveBeenCalled();
    },
  );

  it(
    'a flood of slow reads is served at the capacity, and costs neither writes nor the leadership',
    variant,
    async () => {
      const world = await startWorld();
      const target = await targetOf(form, world, 'a');
      const { term } = world.nodes.a;
      const writes = steady(6, 2, () => target.apply({}, { timeoutMs: 1_000 }));
      const reads = counted(await steady(6, 1_000, () => target.read({ ms: 5 }, { timeoutMs: 2_000 })));
      expect(reads.ok).toBeGreaterThan(0.9 * 6 * 200);
      expect(reads.ok + reads.RAFT_OVERLOADED).toBeGreaterThan(0.98 * 6_000);
      expect(counted(await writes)).toEqual({ ok: 12 });
      expect(world.nodes.a.term).toBe(term);
    },
  );
});

describe.each([
  ['node', false],
  ['client', false],
  ['node', true],
  ['client', true],
])('through a %s, with limitApplyBacklog: %s', (form, limitApplyBacklog) => {
  const startWorld = (how = {}) => startAnyWorld({ ...how, limitApplyBacklog });

  it('a failover during a spike keeps the order, and rejects nothing that was applied', variant, async () => {
    const world = await startWorld();
    const target = form === 'node' ? world.nodes.b.session() : await world.connect('b');
    void elapse(4_000).then(() => world.nodes.a.stop({ graceful: false }));
    const spike = await steady(12, 500, (n) => target.apply({ ms: 20, n }, { timeoutMs: 3_000 }));
    // Without the setting, the whole spike may be in the log.
    await elapse(limitApplyBacklog ? 2_000 : 120_000);
    expectTruthful(spike, world.applied.b, 1);
    expect(spike.filter(({ error }) => error?.code === 'RAFT_OVERLOADED' && error.indeterminate)).toEqual([]);
    expect(counted(spike).ok).toBeGreaterThan(limitApplyBacklog ? 400 : 150);
  });
  it.for(Object.keys(soundLoads))('a sound load is served in full, and hardly slower: %s', variant, async (name) => {
    const [unboundedMs, how, id, load] = soundLoads[name];
    const world = await startWorld(how);
    const target = await targetOf(form, world, id);
    const startedAt = clock.now();
    const outcomes = await load(target, world);
    expect(counted(outcomes)).toEqual({ ok: outcomes.length });
    expect(clock.now() - startedAt).toBeLessThan(1.15 * unboundedMs[form]);
  });
});

it('a client rejects the writes that it could send only just before their deadlines', variant, async () => {
  const world = await startAnyWorld();
  const client = await world.connect('a');
  await client.apply({});
  world.syncMs = 200;
  const { ok, ...failed } = counted(await steady(5, 7_500, () => client.apply({}, { timeoutMs: 2_000 })));
  expect(ok).toBeGreaterThan(5 * 2_400);
  expect(Object.keys(failed)).toEqual(['RAFT_OVERLOADED']);
});
