import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { outcomeOf } from '../../../tooling/vitest/option-warnings.ts';
import * as recipes from '../src/index.ts';

const { counter, cron, elect, lock, queue, rateLimit, tryLock } = recipes;
const yearly = ['0 0 1 1 *', () => {}];

/** The arguments between the client and the options. */
const leading = {
  withLock: ['x', () => {}],
  cron: ['x', ...yearly],
  nodeCronCoordinator: [],
  listQueues: [],
  listSchedules: [],
  listReadWriteLocks: [],
};

async function expectRejected(kv, call, message) {
  const before = await kv.revision();
  expect(await outcomeOf(call), String(call)).toMatchObject({
    code: 'RAFT_VALIDATION',
    message: expect.stringContaining(message),
  });
  expect(await kv.revision()).toBe(before);
}

it('every function rejects a wrong client, option or surplus argument, and writes nothing', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const { UnrecoverableError: _, ...functions } = recipes;
  for (const [name, recipe] of Object.entries(functions)) {
    const first = leading[name] ?? ['x'];
    await expectRejected(kv, () => recipe(cluster.nodes.get('a'), ...first), 'must be a KvClient');
    for (const rest of [[() => {}], [{}, () => {}]]) {
      await expectRejected(kv, () => recipe(kv, ...first, ...rest), name);
    }
  }
});

it('every method rejects a wrong argument, and its object stays usable', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const jobs = queue(kv, 'q');
  const count = counter(kv, 'c');
  await jobs.push(1);
  const job = await jobs.take();
  const methods = [
    ...['take', 'jobs', 'size', 'counts', 'status', 'pause', 'resume', 'retryAll'].map((name) => [jobs, name]),
    ...['ack', 'nack', 'extend'].map((name) => [job, name]),
    ...['get', 'reset'].map((name) => [count, name]),
    ...['get', 'retry', 'remove', 'finished'].map((name) => [jobs, name, job.id]),
    ...['list', 'removeAll'].map((name) => [jobs, name, 'dead']),
    [jobs, 'push', 1],
    [jobs, 'pushMany', [1]],
    [jobs, 'setLimits', { concurrency: 1 }],
    [count, 'add', 1],
  ];
  for (const [object, name, ...first] of methods) {
    await expectRejected(
      kv,
      () => object[name](...first, { timeoutMs: 'soon' }),
      `${name} was given a string as timeoutMs`,
    );
  }
  await expectRejected(kv, () => jobs.push(1, { delay: 1 }), "did you mean 'delayMs'?");
  await expectRejected(kv, () => jobs.push(1, { jobId: 'a' }), 'give id');
  await expectRejected(kv, () => job.nack({ delay: 1 }), "did you mean 'delayMs'?");
  await expectRejected(kv, () => cron(kv, 'c', ...yearly, { timezone: 'UTC' }), "did you mean 'timeZone'?");
  await expectRejected(kv, () => cron(kv, 'c', ...yearly, { onError: 'log' }), 'must be a function');
  await expectRejected(kv, () => rateLimit(kv, 'r', { limit: 1, windowMs: 1, cost: 2 }), 'cost must be');
  await expectRejected(kv, () => jobs.removeAll('dead', { olderThan: 1 }), 'it removes all jobs');
  await expectRejected(kv, () => count.add(1, { ttl: 1 }), 'a counter does not expire');
  await expectRejected(kv, () => jobs.push(1, 5_000), 'must be an object');
  await expectRejected(kv, () => job.nack(5_000), 'must be an object');
  await expectRejected(kv, () => job.ack([jobs.pushStep(2)]), 'must be an object');
  expect(await job.ack()).toBe(true);

  await using schedule = cron(kv, 'c', ...yearly);
  expect(() => schedule.nextTick(new Date('2000-01-01'))).toThrow('too many');
});

it('a queue rejects a wrong value for each option, and writes nothing', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const jobs = queue(kv, 'q');
  for (const [options, message] of [
    [{ delayMs: -1 }, 'delayMs must be an integer'],
    [{ delayMs: '5s' }, 'delayMs must be an integer'],
    [{ priority: 0.5 }, 'priority must be an integer'],
    [{ attempts: 0 }, 'attempts must be an integer'],
    [{ group: 7 }, 'group must be a string'],
    [{ dedupeKey: '' }, 'dedupeKey must be a string'],
    [{ backoff: 'exponential' }, 'backoff must be a delay'],
    [{ backoff: { type: 'fixed', delay: 1 } }, "backoff has no field 'type'"],
    [{ backoff: { delayMs: 9, maxDelayMs: 8 } }, 'backoff.maxDelayMs must be'],
    [{ backoff: { delayMs: 1, jitter: 2 } }, 'backoff.jitter must be'],
  ]) {
    await expectRejected(kv, () => jobs.push(1, options), message);
    await expectRejected(kv, () => jobs.pushStep(1, options), message);
    await expectRejected(kv, () => jobs.pushMany([1, 2], { each: (value) => value === 2 && options }), message);
  }
  for (const [call, message] of [
    [() => queue(kv, 'q', { attempts: 1.5 }), 'attempts must be'],
    [() => queue(kv, 'q', { keepResultsMs: -1 }), 'keepResultsMs must be'],
    [() => jobs.pushMany('abc'), 'takes an array'],
    [() => jobs.pushMany([1, 2], { dedupeKey: 'a' }), 'give each'],
    // An unhandled rejection fails the run.
    [() => jobs.pushMany([1], { each: () => Promise.reject(new Error('down')) }), 'was given a Promise'],
    [() => jobs.work({ concurrency: 2 }, () => {}), 'takes the handler first'],
    [() => jobs.work(() => {}, { concurrency: 0 }), 'concurrency must be'],
    [() => jobs.get({}), 'id must be'],
    [() => jobs.list('failed'), 'one of waiting, delayed, active, dead'],
    [() => jobs.list('dead', { limit: 1_001 }), 'limit must be'],
    [() => jobs.setLimits({ concurrency: 0 }), 'concurrency must be'],
    [() => jobs.setLimits({ rate: { max: 1, duration: 1 } }), "rate has no field 'max'"],
    [() => jobs.setLimits({ paused: true }), "no field 'paused'"],
  ]) {
    await expectRejected(kv, call, message);
  }
});

it('job values and election values must be plain data, and the error names the part that is not', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  await queue(kv, 'q').push(runInNewContext('({ to: "ann", cc: undefined })'));
  expect((await queue(kv, 'q').take()).value).toStrictEqual({ to: 'ann' });
  await expect(queue(kv, 'q').push({ at: new Date() })).rejects.toThrow(': value.at is a Date');
  await expect(elect(kv, 'e', { value: { id: 1n } })).rejects.toThrow(': value.id is a BigInt');
});

it('push works as the callback of map, nack as that of catch, and release as a listener', async () => {
  await using cluster = await KvCluster.start(['a']);
  const jobs = queue(cluster.kv(), 'q');
  await Promise.all(['a', 'b'].map(jobs.push, jobs));
  const failure = Object.assign(new Error('busy'), { retryAfter: 5 });
  const { nack } = await jobs.take();
  expect(await Promise.reject(failure).catch(nack)).toBe(true);
  await (await lock(cluster.kv(), 'l')).release('SIGTERM', 15);
  await using held = await tryLock(cluster.kv(), 'l');
  expect(held).not.toBeNull();
});
