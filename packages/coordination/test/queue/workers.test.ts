import { expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';
import { alone, drain, quiet, untilAborted } from '../support/queues.ts';

it.each([
  ['one write', (jobs) => jobs.pushMany(times(8, (i) => i)), 2],
  ['many writes', (jobs) => Promise.all(times(8, (i) => jobs.push(i))), 3],
])('a burst in %s is spread over the idle workers', async (_, push, most) => {
  await using one = await alone();
  const counts = [0, 0, 0, 0];
  times(4, (i) => one.jobs.work((job) => ++counts[i] && untilAborted(job), { concurrency: 10, ...quiet }));
  await after(100);
  await push(one.jobs);
  await after(100);
  expect(await one.jobs.counts()).toMatchObject({ active: 8 });
  expect(Math.max(...counts)).toBeLessThanOrEqual(most);
});

it('a backlog takes at most 2.1 log entries per job, push included', async () => {
  await using one = await alone();
  const before = await one.kv.revision();
  const ids = await Promise.all(times(100, (i) => one.jobs.push(i)));
  await using _ = one.jobs.work(() => 'done');
  await one.jobs.finished(ids[99]);
  expect((await one.kv.revision()) - before).toBeLessThanOrEqual(210);
});

it('20 idle workers in one process together write at most five log entries in 30 seconds', async () => {
  await using one = await alone();
  times(20, (i) => queue(one.kv, `q${i}`).work(() => {}, quiet));
  await after(31_000);
  const before = await one.kv.revision();
  await after(30_000);
  expect((await one.kv.revision()) - before).toBeLessThanOrEqual(5);
});

it('a single worker can be paused and have its concurrency changed, also through configureWorker', async () => {
  await using one = await alone();
  const { jobs } = one;
  const active = () => after(100).then(async () => (await jobs.counts()).active);
  const worker = jobs.work(untilAborted, quiet);
  await after(100);
  worker.pause();
  await jobs.pushMany(times(9, (i) => i));
  expect(await active()).toBe(0);
  const [{ id, paused }] = await jobs.workers();
  expect(paused).toBe(true);
  worker.setConcurrency(2);
  worker.resume();
  expect(await active()).toBe(2);
  await jobs.configureWorker(id, { concurrency: 5 });
  expect(await active()).toBe(5);
  expect(worker).toMatchObject({ paused: false, concurrency: 5 });
  await worker.stop({ timeoutMs: 100 });
  expect(await jobs.configureWorker(id, { paused: true })).toBe(false);
});

it.each([
  ['a lower concurrency', (worker) => worker.setConcurrency(2), 2],
  ['a pause', (worker) => worker.pause(), 1],
])(
  'after %s, a worker returns the surplus jobs that it has claimed but not yet started to the queue',
  async (_, change, active) => {
    await using one = await alone({ attempts: 1 });
    await one.jobs.pushMany(times(5, (i) => i));
    const handler = (job) => {
      change(worker);
      return untilAborted(job);
    };
    const worker = one.jobs.work(handler, { concurrency: 5, ...quiet });
    await after(100);
    expect(await one.jobs.counts()).toMatchObject({ active, waiting: 5 - active });
  },
);

it('a caller that waited in take() counts as an idle worker just after it acknowledges the job, but not 300 ms later', async () => {
  await using one = await alone();
  await one.jobs.push(1, { delayMs: 100 });
  await drain(one.jobs, 1);
  expect(await one.jobs.status()).toMatchObject({ idleWorkers: 1 });
  await after(300);
  expect(await one.jobs.status()).toMatchObject({ idleWorkers: 0 });
});

it('the lease of a process ends with its last worker', async () => {
  await using one = await alone();
  const [first, second] = times(2, () => one.jobs.work(() => {}));
  await after(31_000);
  const [, { id }] = await one.jobs.workers();
  await first.stop();
  expect(await one.jobs.workers()).toMatchObject([{ id }]);
  await second.stop();
  expect(await one.kv.usage()).toMatchObject({ leases: 0, bytes: 0 });
});

it('a short ackWithinMs does not make an idle worker renew more than twice a second', async () => {
  await using one = await alone({ ackWithinMs: 100 });
  await using _ = one.jobs.work(() => {});
  await after(3_000);
  const before = await one.kv.revision();
  await after(2_000);
  expect((await one.kv.revision()) - before).toBeLessThanOrEqual(5);
});

it('a worker ignores invalid settings in its key', async () => {
  await using one = await alone();
  await using worker = one.jobs.work(() => {});
  await after(100);
  const [{ key, value }] = (await one.kv.range({ prefix: '_coordination/queue/q/workers/' })).entries;
  await one.kv.set(key, { ...value, concurrency: 0, isRequest: true });
  await after(100);
  expect(worker.concurrency).toBe(1);
  expect(await one.jobs.workers()).toEqual([]);
});

it('stop can be an event listener', async () => {
  await using one = await alone();
  await expect(
    one.jobs
      .work(() => {})
      .stop(
        new (class Shutdown {
          force = true;
        })(),
      ),
  ).resolves.toBeUndefined();
});

it.each([
  ['awaits', async (worker) => void (await worker.stop())],
  ['returns', async (worker) => worker.stop()],
  ['awaits among other promises', (worker) => Promise.all([worker.stop(), 1])],
])('a handler that %s the stop of its worker completes its job, and no other job starts', async (_, stop) => {
  await using one = await alone();
  await one.jobs.pushMany([1, 2, 3]);
  const ended = [];
  const handler = async ({ value }) => {
    await new Promise((resolve) => one.kv.clock.setTimer(resolve, 10));
    await stop(worker);
    ended.push(value);
  };
  const worker = one.jobs.work(handler, { concurrency: 2 });
  await after(1_000);
  expect(ended).toEqual([1, 2]);
  expect(await one.jobs.counts()).toMatchObject({ active: 0, waiting: 1 });
});

it.each([
  ['end', 1_000, ['2 ended', '3 ended', 'stopped']],
  ['outlast its timeout', 250, ['2 ended', 'stopped', '3 ended']],
])('a handler that awaits the stop of its worker waits until the other handlers %s', async (_, timeoutMs, expected) => {
  await using one = await alone();
  await one.jobs.pushMany([1, 2, 3]);
  const seen = [];
  const handler = async ({ value }) => {
    await new Promise((resolve) => one.kv.clock.setTimer(resolve, value * 150));
    if (value === 1) await worker.stop({ timeoutMs });
    seen.push(value === 1 ? 'stopped' : `${value} ended`);
  };
  const worker = one.jobs.work(handler, { concurrency: 3, ...quiet });
  await after(800);
  expect(seen).toEqual(expected);
});

it("a stop waits for the jobs if their handler only starts it, or if another worker's handler awaits it", async () => {
  await using one = await alone();
  const seen = [];
  const worker = one.jobs.work(async () => {
    void worker.stop().then(() => seen.push('stopped'));
    await other.push(1);
    await new Promise((resolve) => one.kv.clock.setTimer(resolve, 500));
    seen.push('ended');
  });
  const other = queue(one.kv, 'other');
  other.work(() => worker.stop().then(() => seen.push('stopped')), quiet);
  await one.jobs.push(1);
  await after(1_000);
  expect(seen).toEqual(['ended', 'stopped', 'stopped']);
});

it('a loop that ends during its acknowledgement is removed from the idle workers', async () => {
  await using one = await alone();
  await one.jobs.push(1, { delayMs: 100 });
  for await (const job of one.jobs.jobs()) {
    void job.ack();
    break;
  }
  await after(100);
  expect(await one.jobs.status()).toMatchObject({ completed: 1, idleWorkers: 0 });
});

it.each([
  ['returns', (jobs) => jobs.work(() => after(100), quiet)],
  [
    'continues after its ack',
    (jobs) =>
      jobs.work(
        (job) =>
          after(100)
            .then(() => job.ack())
            .then(() => after(1_000)),
        quiet,
      ),
  ],
  [
    'is the body of a loop',
    async (jobs) => {
      for await (const job of jobs.jobs()) await job.ack().then(() => after(100));
    },
  ],
])('the queue status always counts a worker exactly once, as active or idle, if its handler %s', async (_, start) => {
  await using one = await alone();
  await one.jobs.pushMany(times(3, String));
  Promise.resolve(start(one.jobs)).catch(() => {});
  for (let i = 0; i < 100; i++) {
    await after(40);
    const { active, idleWorkers } = await one.jobs.status();
    expect(active + idleWorkers).toBe(1);
  }
});
