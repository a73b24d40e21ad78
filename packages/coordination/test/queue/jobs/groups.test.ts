import { describe, expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue, UnrecoverableError } from '../../../src/index.ts';
import { alone, never, quiet, stepsOn } from '../../support/queues.ts';

const events = ['created', 'paid', 'shipped'];
const pushEvents = (jobs, options = {}) =>
  jobs.pushMany(events, { group: 'order', each: (id) => ({ id }), ...options });

/** A queue whose job `created` is a dead letter. */
async function withDeadLetter({ version = undefined, ...options } = {}) {
  const map = new LoneMap({ version });
  const jobs = queue(map.kv, 'q');
  const steps = stepsOn(map);
  await pushEvents(jobs, options);
  await steps.deliver({ action: 'fail', isFinal: true });
  return { map, jobs, ...steps };
}

const fail = (error) => () => Promise.reject(error);

it.each([
  ['its attempts', {}, (jobs) => jobs.work(fail(new Error('503')), quiet)],
  ['an UnrecoverableError', {}, (jobs) => jobs.work(fail(new UnrecoverableError()), quiet)],
  ['its timeouts', { runTimeoutMs: 100 }, (jobs) => jobs.work(never, quiet)],
  ['a stall', { maxStalls: 0 }, (jobs) => jobs.take().then(() => undefined)],
  ['a nack', { attempts: 1 }, (jobs) => jobs.take().then((job) => job.nack().then(() => undefined))],
])('a job that has died of %s holds up its group until it is retried', async (_, options, start) => {
  await using one = await alone();
  const { jobs } = one;
  await pushEvents(jobs, options);
  const failing = await start(jobs);
  await after(60_000);
  await failing?.stop();
  const received = [];
  await using _worker = jobs.work(({ value }) => void received.push(value));
  await jobs.push('of another order', { group: 'order 2' });
  await after(60_000);
  expect(await jobs.status()).toMatchObject({ dead: 1, waiting: 2, heldJobs: 2 });
  await jobs.retryAll();
  await after(1_000);
  expect(received).toEqual(['of another order', ...events]);
  expect(await jobs.status()).not.toHaveProperty('heldJobs');
});

describe('a dead letter that holds up its group', () => {
  it.each([
    ['remove', (jobs) => jobs.remove('created')],
    ['removeAll', (jobs) => jobs.removeAll('dead')],
    ['setOrdering', (jobs) => jobs.setOrdering({ skipDeadLetters: true })],
  ])('lets it continue after %s, and wakes a worker', async (_, release) => {
    await using one = await alone({ attempts: 1 });
    await pushEvents(one.jobs);
    await (await one.jobs.take()).nack();
    const next = one.jobs.take();
    await after(1_000);
    expect(await one.jobs.cancel('created')).toBe(false);
    await release(one.jobs);
    expect((await next).value).toBe('paid');
  });

  it('counts the waiting and delayed jobs behind it, also after a restart', async () => {
    const { map, jobs, deliver } = await withDeadLetter();
    await jobs.push('late', { group: 'order', delayMs: 1_000, priority: 9 });
    await jobs.cancel('shipped');
    await map.restart();
    expect(await jobs.status()).toMatchObject({ heldJobs: 2 });
    expect((await jobs.list('dead')).jobs).toMatchObject([{ id: 'created', heldJobs: 2 }]);
    expect(await jobs.get('paid')).toMatchObject({ blockedBy: 'created' });
    map.wakeAt(2_000);
    expect(await deliver({ action: 'ack' })).toEqual([]);
  });

  it.each([{ maxCount: 0 }, { maxAgeMs: 0 }, { maxAgeMs: 1_000, maxCount: 1 }])(
    'outlasts the retention %j, until the queue skips it',
    async (dead) => {
      const { map, jobs, deliver } = await withDeadLetter();
      await jobs.setRetention({ dead });
      map.wakeAt(60_000);
      expect(await deliver({ action: 'ack' })).toEqual([]);
      expect(await jobs.status()).toMatchObject({ dead: 1, heldJobs: 2 });
      await jobs.setOrdering({ skipDeadLetters: true });
      expect(await jobs.counts()).toMatchObject({ dead: 0 });
    },
  );

  it('outlasts a full map, in which it can be retried', async () => {
    const { map, jobs, deliver } = await withDeadLetter();
    await map.kv.setLimits({ quotaBytes: 1_000 });
    await expect(map.kv.set('other', 1)).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
    expect(await deliver({ action: 'ack' })).toEqual([]);
    await jobs.retry('created');
    expect(await deliver({ action: 'fail', isFinal: true })).toEqual(['created']);
    await jobs.setOrdering({ skipDeadLetters: true });
    expect(await deliver({ action: 'ack' })).toEqual(['paid']);
  });

  it('can be retried although a job behind it has its dedupeKey', async () => {
    const map = new LoneMap();
    const jobs = queue(map.kv, 'q');
    const { deliver } = stepsOn(map);
    await jobs.push('first', { id: 'first', group: 'g', dedupeKey: 'k' });
    await deliver({ action: 'fail', isFinal: true });
    await jobs.push('second', { group: 'g', dedupeKey: 'k' });
    expect(await jobs.retry('first')).toBe(true);
    expect([await deliver({ action: 'ack' }), await deliver({ action: 'ack' })]).toEqual([['first'], ['second']]);
  });

  it('is completed by the late acknowledgement of its stalled run', async () => {
    await using one = await alone({ maxStalls: 0 });
    await pushEvents(one.jobs);
    const job = await one.jobs.take();
    await after(60_000);
    expect(await one.jobs.counts()).toMatchObject({ dead: 1 });
    expect(await job.ack()).toBe(true);
    expect((await one.jobs.take()).value).toBe('paid');
  });
});

describe('a queue that skips dead letters', () => {
  it('lets a group pass them, and holds it up only by later ones once that is turned off', async () => {
    const { jobs, deliver } = await withDeadLetter();
    await jobs.setOrdering({ skipDeadLetters: true });
    expect(await jobs.status()).toMatchObject({ skipsDeadLetters: true });
    await jobs.setOrdering({ skipDeadLetters: false });
    expect(await deliver({ action: 'fail', isFinal: true })).toEqual(['paid']);
    expect(await jobs.status()).toMatchObject({ dead: 2, heldJobs: 1 });
    await jobs.retry('created');
    expect([await deliver({ action: 'ack' }), await deliver({ action: 'ack' })]).toEqual([['created'], []]);
  });

  it.each([{}, { skipDeadLetters: 'yes' }, { skip: true }, undefined])('is not chosen by %j', async (ordering) => {
    await expect(queue(new LoneMap().kv, 'q').setOrdering(ordering)).rejects.toThrow('setOrdering');
  });
});

describe("the upgrade to the map's version 10", () => {
  const upgrade = (map) => Object.assign(map.machine, { version: 10 }) && map.upgrade();

  it('holds up no group by an earlier dead letter, but by the next one', async () => {
    const { map, jobs, deliver } = await withDeadLetter({ version: 9 });
    upgrade(map);
    await map.restart();
    expect(await deliver({ action: 'fail', isFinal: true })).toEqual(['paid']);
    expect(await jobs.status()).toMatchObject({ dead: 2, heldJobs: 1 });
  });

  it('respects a choice to skip that was made before it', async () => {
    const { map, jobs, deliver } = await withDeadLetter({ version: 9 });
    await jobs.setOrdering({ skipDeadLetters: true });
    upgrade(map);
    await deliver({ action: 'fail', isFinal: true });
    expect(await deliver({ action: 'ack' })).toEqual(['shipped']);
  });

  it('gives imported keys of version 10 their meaning only then, as the members of 0.14.0 cannot read them', async () => {
    const source = await withDeadLetter();
    await source.jobs.setRetention({ completed: { maxCount: 0 } });
    await source.jobs.push(1, { id: 'done' });
    await source.deliver({ action: 'ack' });
    source.map.wakeAt(10);
    const map = new LoneMap({ version: 9 });
    const jobs = queue(map.kv, 'q');
    await map.kv.setMany((await source.map.kv.range({ prefix: '' })).entries.map(({ key, value }) => ({ key, value })));
    const seen = async () => [(await jobs.status()).heldJobs, await jobs.get('done', { includeCompleted: true })];
    expect(await seen()).toEqual([undefined, null]);
    upgrade(map);
    expect(await seen()).toMatchObject([2, { id: 'done' }]);
    const { bytes } = await map.kv.usage();
    await map.restart();
    expect(await map.kv.usage()).toMatchObject({ bytes });
  });
});
