import { KvClient } from '@raft/kv';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { after, block, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { maxUrgentBytes } from '../../core/src/node/writes/commands.ts';
import { cron, elect, lock, queue } from '../src/index.ts';
import { alone } from './support/calendar.ts';
import { everyMinute, failure, outcomeOf } from './support/helpers.ts';
import { untilAborted } from './support/queues.ts';

const spikeMs = 70_000;
const sessionHeaderBytes = 64;
const large = 'x'.repeat(20_000);
const write = (value) => [{ type: 'set', key: 'done', value }];

/** During a `spike`, the client `kv` has each command rejected after `queuedMs`, unless it is small and urgent. */
async function setUp({ queuedMs = 0, retryAfterMs = 600 } = {}) {
  const cluster = await alone();
  const node = cluster.connection();
  const rejected = [];
  const delays = { ordinaryMs: 0 };
  let endsAt = 0;
  const apply = async (command, options) => {
    const isUrgent = options?.urgent && JSON.stringify(command).length + sessionHeaderBytes <= maxUrgentBytes;
    if (!isUrgent && delays.ordinaryMs > 0) await after(delays.ordinaryMs);
    if (isUrgent || clock.now() >= endsAt) return node.apply(command, options);
    rejected.push(command);
    if (queuedMs > 0) await after(queuedMs);
    throw failure('RAFT_OVERLOADED', { details: { retryAfterMs } });
  };
  const kv = new KvClient({ apply, read: node.read.bind(node), watch: node.watch.bind(node) }, { clock });
  onTestFinished(async () => {
    kv.holdings.end(failure('RAFT_STOPPED'));
    await cluster[Symbol.asyncDispose]();
  });
  const spike = () => {
    // The jitter of retries is the clock's fraction of a millisecond. Without a fraction, their number is the same in each run.
    block(Math.ceil(clock.now()) - clock.now());
    endsAt = clock.now() + spikeMs;
    return after(spikeMs + 10_000);
  };
  return { kv, other: cluster.kv(), delays, rejected, spike };
}

describe('in an overload, a lock', () => {
  it('and a leadership stay held', async () => {
    const { kv, spike } = await setUp();
    const held = [await lock(kv, 'lock'), await elect(kv, 'leader')];
    await spike();
    expect(held.map((one) => one.isHeld())).toEqual([true, true]);
  });

  it.each([
    [600, 40],
    [5_000, 15],
  ])(
    'that is told to retry after %i ms asks at most %i times, and is acquired afterwards',
    async (retryAfterMs, most) => {
      const { kv, rejected, spike } = await setUp({ retryAfterMs });
      const [, held] = await Promise.all([spike(), lock(kv, 'lock')]);
      expect(held.isHeld()).toBe(true);
      expect(rejected.length).toBeLessThanOrEqual(most);
    },
  );

  it('that is told to retry soon keeps its short delays', async () => {
    const { kv, rejected, spike } = await setUp({ retryAfterMs: 100 });
    await Promise.all([spike(), lock(kv, 'lock')]);
    expect(rejected.length).toBeGreaterThan(spikeMs / 600);
  });

  it('that is released is free afterwards, with few retries', async () => {
    const { kv, rejected, spike } = await setUp();
    const held = await lock(kv, 'lock', { ttlMs: 600_000 });
    await Promise.all([spike(), held.release()]);
    expect((await lock(kv, 'lock', { timeoutMs: 100 })).isHeld()).toBe(true);
    expect(rejected.length).toBeLessThanOrEqual(40);
  });
});

describe('in an overload, a job', () => {
  const endings = Object.entries({
    ack: (job) => job.ack(),
    'ack with large steps': (job) => job.ack({ then: write(large) }),
    transact: (job) => job.transact((tx) => tx.set('done', 1)),
    'a large transact': (job) => job.transact((tx) => tx.set('done', large)),
    'extend and ack': (job) => job.extend().then(() => job.ack()),
  });
  const results = Object.entries({ 'a result': () => 1, 'a large result': () => large });

  async function withJob(options = {}) {
    const world = await setUp(options);
    const [jobs, elsewhere] = [world.kv, world.other].map((kv) => queue(kv, 'q', { ackWithinMs: 10_000 }));
    await jobs.push(1);
    const next = () => elsewhere.take({ timeoutMs: spikeMs + 10_000 }).catch(() => null);
    return { ...world, jobs, next };
  }

  it.each([...endings, ...results])('of a worker that ends with %s runs once', async (_, end) => {
    const { jobs, next, rejected, spike } = await withJob();
    const handler = vi.fn((job) => after(1_000).then(() => end(job)));
    const onError = vi.fn();
    jobs.work(handler, { onError });
    await after(500);
    void spike();
    expect(await next()).toBeNull();
    expect(handler).toHaveBeenCalledOnce();
    expect(onError).not.toHaveBeenCalled();
    expect(rejected.length).toBeLessThan(50);
  });

  it.each(endings)('from take keeps its claim while %s waits for longer than ackWithinMs', async (_, end) => {
    const { jobs, next, spike } = await withJob({ queuedMs: 12_000 });
    const job = await jobs.take();
    const [, again] = await Promise.all([spike(), next(), end(job)]);
    expect(again).toBeNull();
  });

  it('that ends while its worker stops does not run again', async () => {
    const { jobs, next, spike } = await withJob();
    const worker = jobs.work(() => after(1_000));
    await after(500);
    void spike();
    await worker.stop({ timeoutMs: 2_000 });
    expect(await next()).toBeNull();
  });

  it('whose process stops is handed over at once', async () => {
    const { kv, jobs, next, spike } = await withJob();
    jobs.work(untilAborted);
    await after(500);
    void spike();
    await kv.holdings.windDown(failure('RAFT_STOPPED'), clock, { timeoutMs: 500 });
    expect(await Promise.race([next(), after(500)])).toMatchObject({ value: 1 });
  });

  it('that is acknowledged at a stop overtakes no earlier write', async () => {
    const { kv, jobs, delays } = await withJob();
    const job = await jobs.take();
    delays.ordinaryMs = 1_000;
    const written = Promise.all([kv.set('done', 'earlier'), job.ack({ then: write('later') })]);
    await kv.holdings.windDown(failure('RAFT_STOPPED'), clock, { timeoutMs: 5_000 });
    await written;
    expect((await kv.get('done')).value).toBe('later');
  });

  it('does not repeat its acknowledgement once its node has stopped', async () => {
    const { kv, jobs, rejected, spike } = await withJob();
    const job = await jobs.take();
    void spike();
    const outcome = outcomeOf(job.ack({ then: write(large) }));
    await after(1_000);
    const attempts = rejected.length;
    kv.holdings.end(failure('RAFT_STOPPED'));
    await after(5_000);
    expect(rejected).toHaveLength(attempts);
    expect(await outcome).toMatchObject({ code: 'RAFT_OVERLOADED' });
  });

  it('gives up its acknowledgement at the timeout or the signal of that call', async () => {
    const { jobs, spike } = await withJob();
    const job = await jobs.take();
    void spike();
    const then = write(large);
    expect(await outcomeOf(job.ack({ then, timeoutMs: 1_000 }))).toMatchObject({ code: 'RAFT_OVERLOADED' });
    const controller = new AbortController();
    void after(1_000).then(() => controller.abort('enough'));
    expect(await outcomeOf(job.ack({ then, signal: controller.signal }))).toBe('enough');
  });
});

describe('in an overload, a cron schedule', () => {
  const toSecond = (second) => after(60_000 - (clock.wallNow() % 60_000) + 1_000 * second);
  const counting = (value) => ({ steps: () => [{ type: 'increment', key: 'runs', by: 1 }, ...write(value)] });

  it('runs each tick', async () => {
    const { kv, spike } = await setUp();
    await toSecond(55);
    const run = vi.fn();
    cron(kv, 'job', everyMinute, run);
    await spike();
    expect(run).toHaveBeenCalledTimes(2);
  });

  it.each([
    [{}, 2],
    [{ graceMs: 20_000 }, 1],
  ])('with large steps and the options %j applies %i of two ticks', async (options, runs) => {
    const { kv, spike } = await setUp();
    await toSecond(55);
    cron(kv, 'job', everyMinute, counting(large), { onError() {}, ...options });
    await spike();
    expect((await kv.get('runs')).value).toBe(runs);
  });

  it("applies its steps after the client's earlier writes", async () => {
    const { kv, delays } = await setUp();
    await toSecond(55);
    cron(kv, 'job', everyMinute, counting('tick'));
    await after(4_500);
    delays.ordinaryMs = 2_000;
    await Promise.all([kv.set('done', 'earlier'), after(5_000)]);
    expect((await kv.get('done')).value).toBe('tick');
  });

  it("records the outcome of a run after its handler's writes", async () => {
    const { kv, delays } = await setUp();
    await toSecond(55);
    cron(kv, 'job', everyMinute, () => {
      delays.ordinaryMs = 10_000;
      void kv.set('done', true);
    });
    await after(10_000);
    expect((await kv.get('_coordination/cron/job/last')).value.state).toBe('running');
    await after(10_000);
    expect((await kv.get('_coordination/cron/job/last')).value.state).toBe('succeeded');
  });

  it('records the outcome of a run', async () => {
    const { kv, spike } = await setUp();
    await toSecond(55);
    cron(kv, 'job', everyMinute, () => after(2_000));
    await after(6_000);
    void spike();
    await after(2_000);
    expect((await kv.get('_coordination/cron/job/last')).value.state).toBe('succeeded');
  });
});
