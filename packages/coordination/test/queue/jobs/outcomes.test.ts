import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after, clock, until } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, drain, never, quiet, reasonOf, untilAborted } from '../../support/queues.ts';

describe('finished()', () => {
  it('rejects with the reason unknown for a job of another queue, or a job whose keys were deleted', async () => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    expect(await reasonOf(queue(one.kv, 'other').finished(id))).toBe('unknown');
    const waiting = reasonOf(one.jobs.finished(id));
    await one.jobs.take();
    await one.kv.deleteRange({ prefix: '' });
    expect(await waiting).toBe('unknown');
  });

  it.each([null, { maxCount: 0 }, { maxCount: 1 }])(
    'returns the result to callers that are already waiting, even if the retention %j does not keep it',
    async (completed) => {
      await using one = await alone({ keepResultsMs: 0 });
      await one.jobs.setRetention({ completed });
      const ids = await one.jobs.pushMany([1, 2, 3], { delayMs: 100 });
      await using _ = one.jobs.work(({ value }) => value, { concurrency: 3 });
      expect(await Promise.all(ids.map((id) => one.jobs.finished(id)))).toEqual([1, 2, 3]);
      await after(1_100);
      expect(await reasonOf(one.jobs.finished(ids[0]))).toBe('unknown');
    },
  );
});

it.each([
  [{ at: new Date() }, 'Date'],
  ['x'.repeat(100_000), 'quota'],
])('a result that cannot be stored is reported to the worker (%#)', async (result, why) => {
  await using one = await alone();
  await one.kv.setLimits({ quotaBytes: 50_000 });
  const errors = [];
  await using _ = one.jobs.work(() => result, { onError: (error) => errors.push(error.message) });
  await one.jobs.push(1);
  await after(100);
  expect(errors).toEqual([expect.stringContaining(why)]);
});

it("a custom id identifies the job in every call, and cannot be reused until the job's record is deleted", async () => {
  await using one = await alone();
  const { jobs } = one;
  const id = 'order/"7" ü';
  expect(await jobs.push(Buffer.of(1), { id })).toBe(id);
  const job = await jobs.take();
  expect(job.id).toBe(id);
  await job.ack({ result: 'sent' });
  await jobs.push(2, { id });
  expect(await jobs.get(id)).toBeNull();
  expect(await jobs.get(id, { includeCompleted: true })).toMatchObject({ id, value: Buffer.of(1), result: 'sent' });
  expect(await jobs.finished(id)).toBe('sent');
  await jobs.remove(id);
  await jobs.push(3, { id });
  expect(await jobs.get(id)).toMatchObject({ id, value: 3 });
});

it('runAt delays a job until that date, and is rejected if it is not a valid Date or is combined with delayMs', async () => {
  await using one = await alone();
  const runAt = new Date(clock.wallNow() + 5_000);
  await one.jobs.push(1, { runAt });
  await one.jobs.take();
  expect(Math.floor((clock.wallNow() - runAt.getTime()) / 100)).toBe(0);
  for (const wrong of [5_000, 'tomorrow', new Date(Number.NaN)]) {
    await expect(one.jobs.push(1, { runAt: wrong })).rejects.toThrow('runAt must be a valid Date');
  }
  await expect(one.jobs.push(1, { runAt, delayMs: 1 })).rejects.toThrow('either');
});

it('a runAt in the distant past is due at once, also with options for each job', async () => {
  await using one = await alone();
  await one.jobs.pushMany([1, 2], { runAt: new Date(0), each: (priority) => ({ priority }) });
  expect(await drain(one.jobs, 2)).toEqual([2, 1]);
});

describe.each([
  ['cancel', 'cancelled'],
  ['remove', 'removed'],
])('%s', (method, reason) => {
  it.each([
    ['has ended', () => after(500), 600],
    ['has hung for ackWithinMs', never, 2_100],
  ])('aborts one signal at once, and the group waits until the handler %s', async (_, windDown, afterMs) => {
    await using one = await alone({ ackWithinMs: 2_000 });
    const [id] = await one.jobs.pushMany(['first', 'second'], { group: 'g' });
    await one.jobs.push('other');
    const signals = {};
    const handler = (job) => {
      signals[job.value] = job.signal;
      return job.value === 'first' ? once(job.signal, 'abort').then(windDown) : untilAborted(job);
    };
    one.jobs.work(handler, { concurrency: 5, ...quiet });
    await until(() => signals.first);
    await one.jobs[method](id);
    await after(50);
    expect(signals.first.reason.details.reason).toBe(reason);
    await after(afterMs - 300);
    expect(signals.second).toBeUndefined();
    await after(300);
    expect(signals.second.aborted).toBe(false);
    expect(signals.other.aborted).toBe(false);
    expect(await reasonOf(one.jobs.finished(id))).toBe(reason);
  });
});

it('retryAll skips dead letters whose dedupeKey is in use, and still retries the dead letter behind them', async () => {
  await using one = await alone({ attempts: 1 });
  for (const dedupeKey of [...times(20, () => 'same'), 'other']) {
    await one.jobs.push(1, { dedupeKey });
    await (await one.jobs.take()).nack();
  }
  await one.kv.setLimits({ maxKeysVisited: 100 });
  expect(await one.jobs.retryAll()).toBe(2);
});

it('a retention with maxAgeMs also applies to jobs that finished before setRetention was called', async () => {
  await using one = await alone({ attempts: 1, keepResultsMs: 1_000 });
  await one.jobs.pushMany([1, 2]);
  await drain(one.jobs, 1);
  await (await one.jobs.take()).nack();
  await one.jobs.setRetention({ completed: { maxAgeMs: 8_000 }, dead: { maxAgeMs: 16_000 } });
  await after(7_900);
  expect(await one.jobs.counts()).toMatchObject({ completed: 1, dead: 1 });
  await after(1_200);
  expect(await one.jobs.counts()).toMatchObject({ completed: 0, dead: 1 });
  await after(9_000);
  expect(await one.jobs.counts()).toMatchObject({ dead: 0 });
  await expect(one.jobs.setRetention({ dead: { age: 1 } })).rejects.toThrow("no field 'age'");
});

describe("a pusher's keepResultsMs", () => {
  const hourMs = 3_600_000;
  const ways = {
    push: (jobs) => jobs.push(1, { id: 'a' }),
    pushMany: (jobs) => jobs.pushMany([1], { each: () => ({ id: 'a' }) }),
    pushStep: (jobs, kv) => kv.txn({ then: [jobs.pushStep(1, { id: 'a' })] }),
  };
  const completed = async ({ jobs }) => (await jobs.counts()).completed;

  it.each([
    ['push', 4_000, 1_000, 4_000],
    ['pushMany', 4_000, 1_000, 4_000],
    ['pushStep', 4_000, 0, 4_000],
    ['push', 1_000, 4_000, 4_000],
  ])('with %s and %i, and %s on the worker, keeps a job for %i ms', async (way, ofPusher, ofWorker, keptMs) => {
    await using one = await alone({ keepResultsMs: ofWorker });
    await ways[way](queue(one.kv, 'q', { keepResultsMs: ofPusher }), one.kv);
    await drain(one.jobs, 1);
    await after(keptMs - 100);
    expect(await completed(one)).toBe(1);
    await after(1_200);
    expect(await completed(one)).toBe(0);
    expect((await one.kv.range({ prefix: '' })).entries).toEqual([]);
  });

  it.each([
    [2 * hourMs, 1.5 * hourMs],
    [undefined, 60_000],
  ])('of %s keeps a custom id for %i ms, although another pusher has a short one', async (keepResultsMs, laterMs) => {
    await using one = await alone();
    const pusher = queue(one.kv, 'q', { keepResultsMs });
    await ways.push(pusher);
    await queue(one.kv, 'q', { keepResultsMs: 0 }).push(2);
    await drain(one.jobs, 2);
    await after(laterMs);
    await ways.push(pusher);
    expect(await one.jobs.size()).toBe(0);
  });

  it('goes on holding while new objects push, at one more write in each interval', async () => {
    await using one = await alone({ keepResultsMs: 0 });
    const versions = new Set();
    for (let i = 0; i < 40; i++) {
      await queue(one.kv, 'q', { keepResultsMs: 4_000 }).push(i);
      await drain(one.jobs, 1);
      versions.add((await one.kv.get('_coordination/queue/q/keep')).version);
      await after(250);
    }
    expect(versions.size).toBe(10);
    await after(5_000);
    expect(await completed(one)).toBe(0);
  });
});

describe('with workers that differ in keepResultsMs', () => {
  async function completeBoth({ kv, jobs }) {
    await jobs.pushMany(['older', 'newer']);
    await drain(queue(kv, 'q', { keepResultsMs: 1e9 }), 1);
    await after(5_000);
    await drain(queue(kv, 'q', { keepResultsMs: 1_000 }), 1);
  }
  const keptBy = async ({ jobs }) => (await jobs.list('completed')).jobs.map(({ value }) => value);

  it.each([{ maxCount: 1 }, { maxAgeMs: 6_000 }])(
    'the retention %j deletes the record of the older completed job, and keeps the newer one',
    async (completed) => {
      await using one = await alone();
      await one.jobs.setRetention({ completed });
      await completeBoth(one);
      await after(2_000);
      expect(await keptBy(one)).toEqual(['newer']);
    },
  );

  it('records are listed by age, and each expires at its own time', async () => {
    await using one = await alone();
    await completeBoth(one);
    expect(await keptBy(one)).toEqual(['older', 'newer']);
    await after(2_000);
    expect(await keptBy(one)).toEqual(['older']);
  });
});

it('progress is coalesced, and the next attempt gets the last value', async () => {
  await using one = await alone({ backoff: 0 });
  const before = await one.kv.revision();
  await using _ = one.jobs.work(async (job) => {
    if (job.attempt > 1) return job.lastProgress;
    for (let row = 1; row <= 1_000; row++) await job.progress({ row });
    throw new Error('once');
  }, quiet);
  expect(await one.jobs.finished(await one.jobs.push(1))).toEqual({ row: 1_000 });
  expect((await one.kv.revision()) - before).toBeLessThan(15);
});

it('events yields the job events from the time of the call, and can be resumed', async () => {
  await using one = await alone();
  const jobs = queue(one.kv.namespace('team/'), 'q', { ackWithinMs: 500 });
  const stream = jobs.events();
  await jobs.push(1, { id: 'a', attempts: 1, maxStalls: 1, delayMs: 100 });
  await (await jobs.take()).progress(50);
  await (await jobs.take()).nack({ error: 'no' });
  await jobs.retry('a');
  await (await jobs.take()).ack({ result: 7 });
  await jobs.cancel(await jobs.push(2, { id: 'b' }));
  const events = [];
  for await (const event of stream) if (events.push(event) && event.type === 'cancelled') break;
  const ofJob = events.filter(({ id }) => id === 'a');
  expect(ofJob.map(({ type }) => type).join(' ')).toBe(
    'delayed waiting active progress stalled waiting active failed dead waiting active completed',
  );
  const resumed = jobs.events({ from: ofJob.at(-1).revision });
  expect((await resumed.next()).value).toMatchObject({ type: 'completed', result: 7 });
  await resumed.return();
});
