/** What a deploy, a pause or a crash does to work in progress. */
import { once } from 'node:events';
import { cron, lock, queue, semaphore, withLock } from '@raft/coordination';
import { describe, expect, it, vi } from 'vitest';
import { createTestCluster } from '../../src/testing/index.ts';

const start = () => createTestCluster({ now: '2030-01-01T02:59:00Z', handlerWaitMs: 0 });
const wait = (kv, ms) => new Promise((resolve) => kv.clock.setTimer(resolve, ms));
const quiet = { onError() {} };

/** Takes `count` steps of a second, and returns early if the signal aborts. */
async function steps(kv, count, signal, step = () => {}) {
  for (let i = 0; i < count && !signal.aborted; i++) await wait(kv, 1_000).then(() => step(i));
}

async function pause(cluster, one, ms) {
  one.pause();
  await cluster.advance(ms);
  await one.resume();
}

describe('a job', () => {
  it('is aborted by a stop without a time limit', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work(({ signal }) => steps(old.kv, 100, signal));
    await jobs.push(1);
    await cluster.advance(100);
    await old.stop({ timeoutMs: Infinity });
    expect(await jobs.status()).toMatchObject({ waiting: 1, completed: 0 });
  });

  it.each([
    ['a deploy', (_, one) => one.stop()],
    ['a pause', (cluster, one) => pause(cluster, one, 40_000)],
  ])('runs again if its handler returns early because of %s', async (_, interrupt) => {
    await using cluster = await start();
    const { kv } = cluster;
    const sent = new Set();
    const send = ({ signal }) => steps(kv, 100, signal, (i) => sent.add(i));
    const old = cluster.addProcess();
    queue(old.kv, 'mails').work(send, quiet);
    await queue(kv, 'mails').push(1, { attempts: 2 });
    await cluster.advance(10_000);
    await interrupt(cluster, old);
    queue(kv, 'mails').work(send, quiet);
    await cluster.advance(200_000);
    expect([sent.size, await queue(kv, 'mails').size()]).toEqual([100, 0]);
  });

  it('runs again if its handler returns early because extend has found its claim expired', async () => {
    await using cluster = await start();
    const one = cluster.addProcess();
    const done = [];
    const handler = async (job) => {
      await wait(one.kv, 1_000);
      if (await job.extend()) done.push(job.attempt);
    };
    queue(one.kv, 'q').work(handler, quiet);
    await queue(cluster.kv, 'q').push(1);
    await cluster.advance(100);
    await pause(cluster, one, 70_000);
    await cluster.advance(60_000);
    expect(done).toEqual([2]);
  });

  it.each([
    ['needs less than the time', 'completed', (kv, job) => steps(kv, 5, job.signal)],
    ['needs more', 'waiting', (kv, job) => steps(kv, 7, job.signal)],
    ['never takes its signal, and returns after the time', 'waiting', (kv) => wait(kv, 6_000)],
    ['acknowledges after the abort', 'completed', (kv, job) => steps(kv, 7, job.signal).then(() => job.ack())],
    ['is refused a lock', 'waiting', (kv) => wait(kv, 1_000).then(() => withLock(kv, 'x', () => {}))],
  ])('whose handler %s of a stop is %s, and has lost no attempt', async (_, state, handler) => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work((job) => handler(old.kv, job));
    await jobs.push(1, { attempts: 1 });
    await cluster.advance(100);
    await old.stop();
    expect(await jobs.status()).toMatchObject({ [state]: 1, failures: 0 });
  });
});

describe('a cron run', () => {
  const interruptions = {
    shutdown: (one) => one.stop(),
    'long shutdown': (one) => one.stop({ timeoutMs: 130_000 }),
    stop: (_, job) => void job.stop(),
    'long stop': (_, job) => void job.stop({ timeoutMs: 70_000 }),
  };

  it.each([
    [5, 'shutdown', 'succeeded'],
    [5, 'stop', 'succeeded'],
    [60, 'shutdown', 'failed'],
    [60, 'stop', 'failed'],
    [60, 'long shutdown', 'succeeded'],
    [60, 'long stop', 'succeeded'],
  ])('of %i s that meets a %s has %s, and is not repeated', async (seconds, kind, state) => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const [onError, step] = [vi.fn(), vi.fn()];
    const run = vi.fn(({ signal }) => steps(cluster.kv, seconds, signal, step));
    const job = cron(old.kv, 'invoices', '0 3 * * *', run, { onError });
    await cluster.advance(60_100);
    const next = cron(cluster.kv, 'invoices', '0 3 * * *', run, { onError });
    await interruptions[kind](old, job);
    await cluster.advance(600_000);
    expect([(await next.lastRun()).state, run.mock.calls.length]).toEqual([state, 1]);
    expect(step).toHaveBeenCalledTimes(state === 'failed' ? 6 : seconds);
    const errors = onError.mock.calls.map(([{ message }]) => message);
    expect(errors).toEqual(state === 'failed' ? [expect.stringContaining('03:00:00.000Z was broken off')] : []);
  });

  it.each([
    ['stop', ['old', 'next']],
    ['crash', ['next']],
  ])('that is still going when its process ends by %s is reported by %j', async (end, expected) => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const told = [];
    const run = (kv, name) =>
      cron(kv, 'a', '0 3 * * *', () => new Promise(() => {}), { onError: () => told.push(name) });
    run(old.kv, 'old');
    await cluster.advance(60_100);
    await old[end]();
    run(cluster.kv, 'next');
    await cluster.advance(7_200_000);
    expect(told).toEqual(expected);
  });

  it('happens late if its tick passes during a restart', async () => {
    await using cluster = await start();
    const one = cluster.addProcess();
    const run = vi.fn();
    cron(one.kv, 'invoices', '0 3 1 * *', run);
    await cluster.advance(50_000);
    await one.stop();
    await cluster.advance(60_000);
    cron(one.restart(), 'invoices', '0 3 1 * *', run);
    await cluster.advance(60_000);
    expect(run.mock.calls.map(([{ tick }]) => tick.toISOString())).toEqual(['2030-01-01T03:00:00.000Z']);
  });
});

describe('withLock', () => {
  const lost = expect.objectContaining({ code: 'RAFT_LEASE_EXPIRED', indeterminate: true });

  it.each([
    ['its process is paused', lost, (cluster, one) => pause(cluster, one, 25_000)],
    ['its process is cut off', lost, (_, one) => one.partition()],
    ['its key is deleted', lost, ({ kv }) => kv.deleteAll({ prefix: '_coordination/lock/' })],
    ['a stop waits for it', 'done', (_, one) => one.stop({ timeoutMs: 30_000 })],
  ])('says whether it has held the lock throughout if %s', async (_, expected, disturb) => {
    await using cluster = await start();
    const one = cluster.addProcess();
    const outcome = withLock(one.kv, 'x', () => wait(one.kv, 20_000).then(() => 'done')).catch((error) => error);
    await cluster.advance(100);
    await disturb(cluster, one);
    await cluster.advance(60_000);
    expect(await outcome).toEqual(expected);
  });

  const underLock = (kv, count) => withLock(kv, 'x', ({ signal }) => steps(kv, count, signal));
  async function underPermit(kv, count) {
    await using held = await semaphore(kv, 'x', { permits: 2 });
    await steps(kv, count, held.signal);
  }

  const checking = (kv, check) => withLock(kv, 'x', (held) => wait(kv, 6_000).then(() => check(held)));

  it.each([
    ['gives up at its signal', 'waiting', (kv) => underLock(kv, 100)],
    ['gives up at the signal of a semaphore', 'waiting', (kv) => underPermit(kv, 100)],
    ['first reads its signal after the abort', 'waiting', (kv) => checking(kv, (held) => held.signal.aborted)],
    ['calls isHeld after the abort', 'waiting', (kv) => checking(kv, (held) => held.isHeld())],
    ['ends within the timeout', 'completed', (kv) => underLock(kv, 5)],
    ['has ended before the abort', 'completed', (kv) => underLock(kv, 2).then(() => wait(kv, 2_500))],
  ])('in a job, with a function that %s, leaves the job %s at a stop', async (_, state, handler) => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work(() => handler(old.kv));
    await jobs.push(1, { attempts: 1 });
    await cluster.advance(100);
    await old.stop();
    expect(await jobs.status()).toMatchObject({ [state]: 1, failures: 0 });
  });

  it('rejects during a stop, so that its job runs again and its cron run is reported', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const [underLateLock, onError] = [vi.fn(), vi.fn()];
    const handler = () => wait(old.kv, 1_000).then(() => withLock(old.kv, 'x', underLateLock));
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work(handler, quiet);
    cron(old.kv, 'a', '0 3 * * *', handler, { onError });
    await cluster.advance(60_100);
    await jobs.push(1, { attempts: 1 });
    await cluster.advance(100);
    await old.stop();
    expect(underLateLock).not.toHaveBeenCalled();
    expect(await jobs.status()).toMatchObject({ waiting: 1, failures: 0 });
    expect(onError.mock.calls.map(([{ code }]) => code)).toEqual(['RAFT_STOPPED']);
  });

  it('that ignores its signal does not make a job beside it run again at a stop', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work(() => wait(old.kv, 4_000));
    await jobs.push(1);
    await cluster.advance(100);
    const beside = withLock(old.kv, 'x', () => wait(old.kv, 4_000));
    await cluster.advance(100);
    await Promise.all([old.stop(), beside]);
    expect(await jobs.status()).toMatchObject({ completed: 1, waiting: 0 });
  });

  it('in a job may finish within the timeout of a stop with releaseAfterMs', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const jobs = queue(cluster.kv, 'q');
    queue(old.kv, 'q').work(() => underLock(old.kv, 2));
    await jobs.push(1);
    await cluster.advance(100);
    await old.stop({ releaseAfterMs: 1_000 });
    expect(await jobs.status()).toMatchObject({ completed: 1, failures: 0 });
  });

  it.each([1, 100])('gets a lock releaseAfterMs after its holder is told, beside a job of %i s', async (seconds) => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const { clock } = cluster.kv;
    const held = await lock(old.kv, 'y');
    const toldAt = once(held.signal, 'abort').then(() => clock.now());
    const takenAt = withLock(cluster.kv, 'y', () => clock.now());
    queue(old.kv, 'q').work(({ signal }) => steps(old.kv, seconds, signal));
    await queue(cluster.kv, 'q').push(1);
    await cluster.advance(100);
    await old.stop({ releaseAfterMs: 1_000 });
    expect((await takenAt) - (await toldAt)).toBe(1_000);
  });

  it('in a cron run that gives up at its signal, has the run reported', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const onError = vi.fn();
    cron(old.kv, 'a', '0 3 * * *', () => underLock(old.kv, 100), { onError });
    await cluster.advance(60_100);
    await old.stop();
    expect(onError.mock.calls).toEqual([[expect.objectContaining({ code: 'RAFT_STOPPED' })]]);
  });

  it('from before a job is told to stop as soon as the job has ended', async () => {
    await using cluster = await start();
    const old = cluster.addProcess();
    const { clock } = old.kv;
    const toldAt = withLock(old.kv, 'y', ({ signal }) => once(signal, 'abort').then(() => clock.now()));
    await cluster.advance(100);
    const ended = vi.fn(() => clock.now());
    queue(old.kv, 'q').work(() => wait(old.kv, 1_000).then(ended));
    await queue(cluster.kv, 'q').push(1);
    await cluster.advance(100);
    await old.stop();
    expect(await toldAt).toBe(ended.mock.results[0].value);
  });

  it.each([
    ['releases the lock itself', (held, one) => held.release().then(() => wait(one.kv, 20_000))],
    ['returns just before an outage', (_, one) => one.partition()],
  ])('resolves if its function %s', async (_, work) => {
    await using cluster = await start();
    const one = cluster.addProcess();
    const outcome = withLock(one.kv, 'x', async (held) => void (await work(held, one))).catch((error) => error);
    await cluster.advance(60_000);
    expect(await outcome).toBeUndefined();
  });
});
