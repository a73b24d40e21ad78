/** The rule of a graceful stop, for each kind of run beside each kind of holder. */
import { once } from 'node:events';
import { campaign, cron, elect, lock, queue, readWriteLock, semaphore, watchLeader } from '@raft/coordination';
import { describe, expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/index.ts';

const start = () => createTestCluster({ now: '2030-01-01T02:59:00Z', handlerWaitMs: 0 });
const wait = (kv, ms) => new Promise((resolve) => kv.clock.setTimer(resolve, ms));
const quiet = { onError() {} };

/** Each starts a run at 03:00, and returns a function that tells whether the cluster counts it as finished. */
const runs = {
  async job(cluster, kv, handler) {
    const jobs = queue(cluster.kv, 'q');
    queue(kv, 'q').work(handler, quiet);
    await cluster.advance(60_000);
    await jobs.push(1, { attempts: 1 });
    return async () => {
      const { completed, waiting, failures } = await jobs.status();
      expect([completed + waiting, failures]).toEqual([1, 0]);
      return completed === 1;
    };
  },
  async 'cron run'(cluster, kv, handler) {
    cron(kv, 'c', '0 3 * * *', handler, quiet);
    await cluster.advance(60_000);
    return async () => (await cron(cluster.kv, 'c', '0 3 * * *', () => {}, quiet).lastRun()).state === 'succeeded';
  },
};

const holders = {
  lock: (kv) => lock(kv, 'x'),
  'read lock': (kv) => readWriteLock(kv, 'x').read(),
  permit: (kv) => semaphore(kv, 'x', { permits: 2 }),
  leadership: (kv) => elect(kv, 'x'),
  lease: (kv) => kv.grant({ ttlMs: 10_000, renew: true }),
};

/** Takes something as other code of the process does, and releases it when its signal aborts. */
async function signalOf(take, kv): Promise<AbortSignal> {
  const held = await take(kv);
  void once(held.signal, 'abort').then(() => held[Symbol.asyncDispose]());
  return held.signal;
}

describe.each(Object.entries(runs))('a %s', (_, begin) => {
  /** Stops a process that sends one mail a second, until it has sent `count` or the holder's signal has aborted. */
  async function stopBeside(take, when, count, options = {}) {
    await using cluster = await start();
    const one = cluster.addProcess();
    let signal = when === 'before' ? await signalOf(take, one.kv) : undefined;
    let sent = 0;
    const isFinished = await begin(cluster, one.kv, async () => {
      if (when === 'by') signal = await signalOf(take, one.kv);
      for (; sent < count && !signal?.aborted; sent++) await wait(one.kv, 1_000);
    });
    await cluster.advance(100);
    if (when === 'during') signal = await signalOf(take, one.kv);
    await one.stop(options);
    return { sent, isFinished: await isFinished(), isTold: signal.aborted };
  }

  describe.each(Object.entries(holders))('that follows the signal of a %s', (_, take) => {
    describe.each(['before', 'by', 'during'])('taken %s the run', (when) => {
      it('is finished if it needs no more than the timeout', async () => {
        expect(await stopBeside(take, when, 5)).toEqual({ sent: 5, isFinished: true, isTold: true });
      });

      it('is unfinished if it gives up', async () => {
        expect(await stopBeside(take, when, 100)).toEqual({ sent: 6, isFinished: false, isTold: true });
      });
    });
  });

  it.each([
    [{ timeoutMs: 2_000 }, 3],
    [{ timeoutMs: 20_000 }, 21],
    [{ releaseAfterMs: 0 }, 6],
    [{ timeoutMs: 120_000 }, 100],
    [{ timeoutMs: Infinity }, 100],
  ])('beside a lock and a stop with %o sends %i of 100 mails, and only all count', async (options, sent) => {
    const outcome = await stopBeside(holders.lock, 'before', 100, options);
    expect(outcome).toEqual({ sent, isFinished: sent === 100, isTold: true });
  });

  it.each([
    ['campaign', (kv) => campaign(kv, 'x')],
    ['watchLeader', (kv) => watchLeader(kv, 'x')],
    ['jobs', (kv) => queue(kv, 'other').jobs()],
    ['watch', (kv) => kv.watch({ key: 'x' })],
  ])('is unfinished if it returns because the stop ends its loop over %s', async (_, loop) => {
    await using cluster = await start();
    await elect(cluster.kv, 'x');
    const one = cluster.addProcess();
    const isFinished = await begin(cluster, one.kv, () => Array.fromAsync(loop(one.kv)));
    await cluster.advance(100);
    await one.stop();
    await cluster.advance(60_000);
    expect(await isFinished()).toBe(false);
  });

  it.each([
    [1, 1_000, 5_000],
    [4, 4_000, 6_500],
    [100, 5_000, 7_500],
  ])('of %i s has a holder told after %i ms, and waited for until %i ms', async (seconds, toldMs, endMs) => {
    await using cluster = await start();
    const one = cluster.addProcess();
    const { clock } = cluster.kv;
    const toldAt = once((await lock(one.kv, 'x')).signal, 'abort').then(() => clock.now());
    await begin(cluster, one.kv, () => wait(one.kv, seconds * 1_000 + 100));
    await cluster.advance(100);
    const startedAt = clock.now();
    await one.stop();
    expect([(await toldAt) - startedAt, clock.now() - startedAt]).toEqual([toldMs, endMs]);
  });
});

it('a cron run whose tick is claimed as the stop begins gets its time before a lock is told', async () => {
  await using cluster = await start();
  const one = cluster.addProcess();
  const signal = await signalOf(holders.lock, one.kv);
  const stopped = Promise.withResolvers();
  const txn = one.kv.txn.bind(one.kv);
  one.kv.txn = (command, options) => {
    if (command.then.some(({ key }) => key?.endsWith('/running'))) stopped.resolve(one.stop());
    return txn(command, options);
  };
  let sent = 0;
  const send = async () => {
    for (; sent < 3 && !signal.aborted; sent++) await wait(one.kv, 1_000);
  };
  const isFinished = await runs['cron run'](cluster, one.kv, send);
  await stopped.promise;
  expect([sent, await isFinished()]).toEqual([3, true]);
});
