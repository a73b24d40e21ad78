/** The consistency, the options, the defaults and the limits of every call. */
import { getEventListeners } from 'node:events';
import { RaftError } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../tooling/vitest/virtual-clock.ts';
import {
  counter,
  cron,
  elect,
  leaderOf,
  lock,
  nodeCronCoordinator,
  queue,
  rateLimit,
  semaphore,
  tryLock,
  watchLeader,
} from '../src/index.ts';
import { alone } from './calendar.ts';

const everyMinute = '* * * * *';
const toFullMinute = () => after(60_000 - (clock.wallNow() % 60_000));
const outcomeOf = (call) => call.catch((error) => error);
const failure = (code, options = {}) => new RaftError(code, 'no', options);

async function ttlsOf(kv) {
  const ttls = [];
  for await (const { ttlMs } of kv.leases()) ttls.push(ttlMs);
  return ttls;
}

it('a member that is behind gives a stale answer only to a caller that allows it', async () => {
  await using cluster = await KvCluster.start();
  const [current, [behind]] = [cluster.kv(cluster.leader), cluster.followers];
  const kv = cluster.kv(behind);
  const job = cron(kv, 'it', '@yearly', () => {});
  await job.stop();
  cluster.network.isolate(behind);
  await counter(current, 'it').add();
  await queue(current, 'it').push(1);
  await current.set('_coordination/cron/it/last', { state: 'succeeded' });
  await using held = await elect(current, 'it', { value: 'new' });
  const reads = (options) => [
    counter(kv, 'it').get(options),
    queue(kv, 'it').size(options),
    leaderOf(kv, 'it', options),
    job.lastRun(options),
  ];
  const fresh = Promise.all([
    ...reads(),
    take(watchLeader(kv, 'it'), 1),
    tryLock(kv, 'other').then((one) => one.release()),
  ]);
  expect(await Promise.all(reads({ consistency: 'local' }))).toEqual([0, 0, null, null]);
  await after(100);
  cluster.network.heal();
  const leader = { value: 'new', token: held.token };
  expect(await fresh).toEqual([1, 1, leader, { state: 'succeeded' }, [leader], undefined]);
});

/** As a remote client that has moved to another node, whose state is old unless the read says what it needs. */
it('every local read of a recipe names the revision that it has seen', async () => {
  await using cluster = await alone();
  const [kv, node] = [cluster.kv(), cluster.nodes.get('a')];
  const read = vi.spyOn(node, 'read');
  const [held, leaders] = [await elect(kv, 'it'), watchLeader(kv, 'it')];
  await take(leaders, 1);
  await using _ = cron(kv, 'it', everyMinute, () => {});
  const waiting = [elect(kv, 'it'), queue(kv, 'it').take(), take(leaders, 1)];
  await after(10);
  await Promise.all([held.release(), queue(kv, 'it').push(1), ...waiting]);
  const local = read.mock.calls.flatMap(([, options]) => (options?.consistency === 'local' ? [options.minIndex] : []));
  expect(local.length).toBeGreaterThan(5);
  expect(Math.min(...local)).toBeGreaterThanOrEqual(held.guard.version);
});

it('a call whose signal has aborted changes nothing', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  const [count, jobs] = [counter(kv, 'it'), queue(kv, 'it')];
  await Promise.all([count.add(), jobs.push(1), jobs.push(2)]);
  const job = await jobs.take();
  const [before, options] = [await kv.revision(), { signal: AbortSignal.abort('enough') }];
  const calls = [
    ...[lock, tryLock, elect].map((acquire) => acquire(kv, 'it', options)),
    semaphore(kv, 'it', { permits: 1, ...options }),
    lock(kv, 'it', { ...options, timeoutMs: 1_000 }),
    watchLeader(kv, 'it', options).next(),
    rateLimit(kv, 'it', { limit: 1, windowMs: 1, ...options }),
    ...[count.add(1, options), count.reset(options), jobs.push(3, options), jobs.take(options)],
    ...[job.ack(options), job.nack(options), job.extend(options)],
  ];
  expect(await Promise.all(calls.map(outcomeOf))).toEqual(calls.map(() => 'enough'));
  expect(await kv.revision()).toBe(before);
});

it.each([
  ['a lock', 10_000, (kv) => lock(kv, 'it')],
  ['a lock that is tried', 700, (kv) => tryLock(kv, 'it', { ttlMs: 700 })],
  ['a semaphore', 700, (kv) => semaphore(kv, 'it', { permits: 2, ttlMs: 700 })],
  [
    'a delivery',
    30_000,
    (kv) =>
      queue(kv, 'it')
        .push(1)
        .then(() => queue(kv, 'it').take()),
  ],
  ['a claim of node-cron', 3_600_000, (kv) => nodeCronCoordinator(kv).shouldRun('it', Number.NaN)],
  ['a longer claim', 3_600_002, (kv) => nodeCronCoordinator(kv).shouldRun('it', 3_600_001.5)],
  ...[undefined, 700].map((ttlMs) => [
    'a run of cron',
    ttlMs ?? 10_000,
    (kv) => new Promise((started) => cron(kv, 'it', '* * * * * *', () => new Promise(() => started()), { ttlMs })),
  ]),
])('the lease of %s lasts %i ms', async (_, ttlMs, begin) => {
  await using cluster = await alone();
  await begin(cluster.kv());
  expect(await ttlsOf(cluster.kv())).toEqual([ttlMs]);
});

it('each recipe keeps its keys under its kind and its name, where operators and other releases look for them', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  await Promise.all([lock(kv, 'it'), elect(kv, 'it'), semaphore(kv, 'it', { permits: 1 }), counter(kv, 'it').add()]);
  await Promise.all([queue(kv, 'it').push(1), rateLimit(kv, 'it', { limit: 1, windowMs: 900 })]);
  await nodeCronCoordinator(kv).shouldRun('it', 1);
  const kinds = (await kv.range()).entries.map(({ key }) => /^_coordination\/(.*)\/it\//.exec(key)[1]);
  expect(kinds.join(' ')).toBe('counter election lock node-cron queue rate semaphore-permits semaphore');
});

it('the timeoutMs of a rate limit is for all its writes together', async () => {
  await using cluster = await alone();
  const [kv, slow, timeouts] = [cluster.kv(), cluster.kv(), []];
  await rateLimit(kv, 'it', { limit: 5, windowMs: 9_000 });
  slow.commands.version = async () => 2;
  slow.txn = (txn, options) => after(timeouts.push(options.timeoutMs) && 100).then(() => kv.txn(txn, options));
  const { allowed } = await rateLimit(slow, 'it', { limit: 1, windowMs: 9_000, timeoutMs: 1_000 });
  expect([allowed, timeouts]).toEqual([true, [1_000, 900]]);
});

it('each number is accepted at its limit, and rejected beyond it', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  const ticking = (options, job = () => {}) => cron(kv, 'it', '@yearly', job, options).stop();
  await queue(kv, 'it').push(1);
  const job = await queue(kv, 'it').take();
  for (const [call, accepted, ...rejected] of [
    [(name) => counter(kv, name).get(), 'x'.repeat(1_000), 'x'.repeat(1_001), 5],
    [(ttlMs) => tryLock(kv, 'it', { ttlMs }), 100, 99, 100.5],
    [(permits) => semaphore(kv, 'most', { permits }), 5_000, 5_001],
    [(permits) => semaphore(kv, 'least', { permits }), 1, 0],
    [(length) => elect(kv, 'it', { value: 'x'.repeat(length - 2) }), 65_536, 65_537],
    [(timeoutMs) => lock(kv, 'soon', { timeoutMs }), 1, 0],
    [(limit) => rateLimit(kv, 'it', { limit, windowMs: 1 }), 1, 0],
    [(windowMs) => rateLimit(kv, 'it', { limit: 1, windowMs }), 1, 0],
    [(ackWithinMs) => queue(kv, 'it', { ackWithinMs }), 1, 0],
    [(delayMs) => job.nack({ delayMs }), 0, -1],
    [(graceMs) => ticking({ graceMs }), 1, 0],
    [(ttlMs) => ticking({ ttlMs }), 100, 99],
    [(options) => watchLeader(kv, 'it', options).next(), {}, { timeoutMs: 1 }, { from: 1 }, 60],
    [(options) => rateLimit(kv, 'it', options), { limit: 1, windowMs: 1 }, { limit: 1, windowMs: 1, burst: 2 }, 60],
    [(options) => queue(kv, 'it').take(options), {}, { wait: 1 }, 60],
    [(run) => ticking({}, run), () => {}, 'job'],
    ...[
      (options) => tryLock(kv, 'it', options),
      (options) => semaphore(kv, 'other', options === 60 ? options : { permits: 1, ...options }),
      (options) => elect(kv, 'other', options),
      (options) => queue(kv, 'it', options),
    ].map((call) => [call, {}, { delay: 1 }, 60]),
  ]) {
    await call(accepted);
    for (const value of rejected) {
      await expect(async () => call(value), `${call}`).rejects.toMatchObject({ code: 'RAFT_VALIDATION', fatal: false });
    }
  }
});

describe('a call that waits', () => {
  it.each([
    ...['TIMEOUT', 'COMPACTED', 'LEASE_EXPIRED', 'NOT_STARTED'].map((code) => [
      code,
      { retryable: false, indeterminate: false },
      true,
    ]),
    ['NO_LEADER', { retryable: true }, true],
    ['LEADERSHIP_LOST', { retryable: false, indeterminate: true }, true],
    ['STOPPED', { indeterminate: true }, false],
    ['FORBIDDEN', {}, false],
  ])('tries again after %s %j, with a pause: %s', async (code, options, triesAgain) => {
    await using cluster = await alone();
    const [kv, error, { signal }, start] = [
      cluster.kv(),
      failure(`RAFT_${code}`, options),
      new AbortController(),
      clock.now(),
    ];
    vi.spyOn(kv, 'grant').mockRejectedValueOnce(error);
    const held = await outcomeOf(lock(kv, 'it', { signal, timeoutMs: 1_000 }));
    expect([held !== error, clock.now() - start >= 100]).toEqual([triesAgain, triesAgain]);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
    if (!triesAgain) return;
    vi.spyOn(kv, 'revoke').mockRejectedValueOnce(error);
    await held.release();
  });

  it('ends with a lasting error of its watch, and with an error that is not one of the cluster', async () => {
    await using cluster = await alone();
    const [kv, forbidden, foreign] = [cluster.kv(), failure('RAFT_FORBIDDEN'), { code: 'RAFT_TIMEOUT' }];
    await using _ = await lock(kv, 'it');
    for (const error of [forbidden, foreign]) {
      const failing = { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(error) }) };
      vi.spyOn(kv, 'watchBatches').mockReturnValueOnce(failing);
      expect(await outcomeOf(lock(kv, 'it', { timeoutMs: 1_000 }))).toBe(error);
    }
  });

  it('reads nothing while nothing that concerns it happens', async () => {
    await using cluster = await alone();
    const [kv, jobs] = [cluster.kv(), queue(cluster.kv(), 'it')];
    await jobs.push(1);
    const [held, job] = [await lock(kv, 'it'), await jobs.take()];
    const stop = new AbortController();
    const waiting = [lock(kv, 'it', stop.signal && { signal: stop.signal }), jobs.take({ signal: stop.signal })].map(
      outcomeOf,
    );
    await after(50);
    const [read, later] = [vi.spyOn(cluster.nodes.get('a'), 'read'), await tryLock(kv, 'it')];
    await job.extend();
    await after(1_000);
    expect([read.mock.calls, later, held.signal.aborted]).toEqual([[], null, false]);
    stop.abort('enough');
    expect(await Promise.all(waiting)).toEqual(['enough', 'enough']);
  });

  it('ends at its timeoutMs, also while its place in the line is being written', async () => {
    await using cluster = await KvCluster.start();
    const [behind] = cluster.followers;
    const kv = cluster.kv(behind);
    const [grant, start] = [kv.grant.bind(kv), clock.now()];
    kv.grant = (options) => grant(options).finally(() => cluster.network.isolate(behind));
    await expect(lock(kv, 'it', { timeoutMs: 100 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
    // It spends up to a second on leaving.
    expect(clock.now() - start).toBeLessThanOrEqual(1_100);
  });

  it('a release reports an error that will last, but not that the node has stopped', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const [one, two] = [await lock(kv, 'one'), await lock(kv, 'two')];
    vi.spyOn(kv, 'revoke').mockRejectedValueOnce(failure('RAFT_FORBIDDEN'));
    await expect(one.release()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
    await cluster.crash('a');
    await two.release();
  });
});

describe('a queue', () => {
  it('has only the record of a job after its acknowledgement, and does not deliver it to a worker that has read it before', async () => {
    await using cluster = await alone();
    const [kv, slow] = [cluster.kv(), cluster.kv()];
    slow.txn = (...args) => after(10).then(() => kv.txn(...args));
    const id = await queue(kv, 'it').push(1);
    const late = outcomeOf(queue(slow, 'it').take({ timeoutMs: 100 }));
    await after(5);
    expect(await (await queue(kv, 'it').take()).ack()).toBe(true);
    await queue(kv, 'it').removeAll('completed');
    expect([id, await late, await kv.count()]).toMatchObject([
      expect.stringMatching(/^\d+$/),
      { code: 'RAFT_TIMEOUT', retryable: true },
      0,
    ]);
  });

  it("gives a job to another taker of the process if the first one's claim fails", async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const jobs = queue(kv, 'it');
    await jobs.push(1);
    vi.spyOn(kv, 'txn').mockImplementationOnce(() => after(10).then(() => Promise.reject(failure('RAFT_FORBIDDEN'))));
    const takes = await Promise.all([jobs.take(), jobs.take({ timeoutMs: 100 })].map(outcomeOf));
    expect(takes).toMatchObject([{ code: 'RAFT_FORBIDDEN' }, { value: 1, attempt: 1 }]);
  });

  it('wakes a taker for a job that comes together with other changes', async () => {
    await using cluster = await alone();
    const jobs = queue(cluster.kv(), 'it');
    await jobs.push(1);
    const [first, second] = [await jobs.take(), jobs.take({ timeoutMs: 1_000 })];
    await after(10);
    await Promise.all([first.extend(), jobs.push(2)]);
    expect((await second).value).toBe(2);
  });

  it('delivers a job that was given back after its delay, and takes one write per delivery', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const jobs = queue(kv, 'it');
    for (const value of [0, 1, 2]) await jobs.push(value);
    const txn = vi.spyOn(kv, 'txn');
    const taken = [await jobs.take(), ...(await Promise.all([jobs.take(), jobs.take()]))];
    expect([taken.map(({ value }) => value), txn.mock.calls.length]).toEqual([[0, 1, 2], 3]);
    const start = clock.now();
    await taken[1].nack({ delayMs: 700 });
    expect([await taken[1].extend(), await taken[1].nack(), (await jobs.take()).value]).toEqual([false, false, 1]);
    expect(Math.round((clock.now() - start) / 10)).toBe(70);
  });
});

describe('cron', () => {
  /** Runs one tick, stops, and starts again `lateMs` after the third following tick. Gives the minutes of the runs. */
  async function minutesAfterPause(lateMs, options) {
    await using cluster = await alone();
    await toFullMinute();
    const [start, minutes] = [clock.wallNow(), []];
    const run = () =>
      cron(cluster.kv(), 'it', everyMinute, ({ tick }) => minutes.push((tick - start) / 60_000), options);
    const first = run();
    expect(+first.nextTick()).toBe(start + 60_000);
    await after(60_100);
    await first.stop();
    await after(start + 240_000 + lateMs - clock.wallNow());
    await using _ = run();
    await after(start + 300_100 - clock.wallNow());
    return minutes;
  }

  it.each([
    [30_000, {}, [1, 4, 5]],
    [30_001, {}, [1, 5]],
    [59_000, { missed: 'once' }, [1, 4, 5]],
    [0, { missed: 'all' }, [1, 2, 3, 4, 5]],
  ])('that starts %i ms after a tick, with %j, runs the minutes %j', async (lateMs, options, expected) => {
    expect(await minutesAfterPause(lateMs, options)).toEqual(expected);
  });

  it('makes up for the latest missed tick of an uneven schedule, reports nothing, and ends with its node', async () => {
    await using cluster = await alone();
    await toFullMinute();
    const [kv, start, seconds, onError] = [cluster.kv(), clock.wallNow(), [], vi.fn()];
    await kv.set('_coordination/cron/it/tick', start);
    await after(50_000);
    const run = ({ tick }) => seconds.push((tick - start) / 1_000);
    cron(kv, 'it', '1,2,3,55 * * * * *', run, { missed: 'once', onError });
    await after(6_000);
    await cluster.crash('a');
    const revision = vi.spyOn(kv, 'revision');
    await after(10_000);
    expect([seconds, onError.mock.calls, revision.mock.calls]).toEqual([[3, 55], [], []]);
  });

  it('reads its expression in UTC or the given zone, and agrees on H by its name', async () => {
    await using cluster = await alone();
    const nextTick = async (expression, options) => {
      await using job = cron(cluster.kv(), 'it', expression, () => {}, options);
      return job.nextTick().toISOString().slice(11, 19);
    };
    expect([await nextTick(' 0  7 * * * '), await nextTick('0 7 * * *', { timeZone: 'Asia/Tokyo' })]).toEqual([
      '07:00:00',
      '22:00:00',
    ]);
    expect(await nextTick('H H H * * *')).toBe(await nextTick('H H H * * *'));
  });

  it('aborts a run when it is stopped, waits for it, and records it without a report', async () => {
    await using cluster = await alone();
    const [kv, onError, signals] = [cluster.kv(), vi.fn(), []];
    const run = async ({ signal }) => {
      await until(() => signal.aborted, { step: () => after(signals.push(signal) && 100) });
      throw 'x'.repeat(2_000);
    };
    const job = cron(kv, 'it', '* * * * * *', run, { onError });
    await until(() => signals.length > 0);
    const { tick, instance } = await job.lastRun();
    await job.stop();
    const finishedAt = new Date(clock.wallNow()).toISOString();
    expect(await job.lastRun()).toEqual({
      tick,
      startedAt: tick,
      finishedAt,
      state: 'failed',
      error: 'x'.repeat(1_000),
      instance,
    });
    expect([instance, onError.mock.calls, await ttlsOf(kv)]).toEqual([
      expect.stringContaining(`:${process.pid}`),
      [],
      [],
    ]);
  });

  it('does not let a run that has lost its lease end or describe the next one', async () => {
    await using cluster = await alone();
    const [kv, finishes] = [cluster.kv(), []];
    const jobs = [1, 2].map(() =>
      cron(kv, 'it', '* * * * * *', () => new Promise((resolve) => finishes.push(resolve))),
    );
    await until(() => finishes.length === 1);
    await kv.revoke((await kv.get('_coordination/cron/it/running')).lease);
    await until(() => finishes.length === 2);
    finishes[0]();
    await after(3_000);
    expect([finishes.length, (await jobs[0].lastRun()).state]).toEqual([2, 'running']);
  });

  it('reports a lasting error of the cluster once, a passing one never, and goes on even if onError throws', async () => {
    await using cluster = await alone();
    const [kv, reported, ticks] = [cluster.kv(), [], []];
    const revision = vi.spyOn(kv, 'revision');
    for (const code of ['NOT_STARTED', 'COMPACTED', 'NO_LEADER', 'NO_LEADER', 'TIMEOUT'])
      revision.mockRejectedValueOnce(failure(`RAFT_${code}`));
    const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const onError = ({ code }) => expect.unreachable(reported.push(code));
    await using _ = cron(kv, 'it', '* * * * * *', () => ticks.push(1), { onError });
    await until(() => ticks.length === 1);
    revision.mockRejectedValueOnce(failure('RAFT_TIMEOUT'));
    await until(() => ticks.length === 3);
    expect([reported, warning.mock.calls.length]).toEqual([['RAFT_NO_LEADER', 'RAFT_TIMEOUT', 'RAFT_TIMEOUT'], 3]);
  });
});
