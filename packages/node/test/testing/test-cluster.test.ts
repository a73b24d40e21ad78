import { once } from 'node:events';
import { mock } from 'node:test';
import { cron, lock, queue, tryLock, withLock } from '@raft/coordination';
import { createTestCluster } from '@raft/node/testing';
import { afterEach, describe, expect, it, vi } from 'vitest';

const hour = 3_600_000;
const day = 24 * hour;
const now = '2030-01-01T00:00:00Z';

/** The state of a promise, which must not be awaited because it may never settle. */
function track(promise: Promise<unknown>) {
  const tracked = { state: 'pending', value: undefined };
  promise.then(
    (value) => Object.assign(tracked, { state: 'resolved', value }),
    (value) => Object.assign(tracked, { state: 'rejected', value }),
  );
  return tracked;
}

afterEach(() => {
  vi.useRealTimers();
  mock.timers.reset();
});

it('virtual time can start at a Temporal value', async () => {
  await using cluster = await createTestCluster({
    now: Temporal.ZonedDateTime.from('2030-01-01T01:00[Europe/Berlin]'),
  });
  expect(cluster.now().toISOString()).toBe('2030-01-01T00:00:00.000Z');
});

describe.each([
  ['real timers', () => {}],
  ["Vitest's fake timers", () => vi.useFakeTimers()],
  ["node:test's fake timers", () => mock.timers.enable()],
])('with %s', (_, enable) => {
  it('calls take no virtual time, and a key expires exactly at its TTL', async () => {
    enable();
    const { kv, advance, now: date, stop } = await createTestCluster({ now });
    await kv.set('a', 1, { ttlMs: day });
    expect(date().toISOString()).toBe('2030-01-01T00:00:00.000Z');
    await advance(day - 1);
    expect(await kv.get('a')).toMatchObject({ value: 1 });
    await advance(1);
    expect(await kv.get('a')).toBeNull();
    await stop();
  });

  it('a mirror syncs without advancing virtual time, and is stale during a partition', async () => {
    enable();
    await using cluster = await createTestCluster({ now });
    const other = cluster.addProcess();
    const mirror = await other.kv.mirror('flags/');
    const onStale = vi.fn();
    mirror.on('stale', onStale);
    await cluster.kv.set('unrelated', 1);
    await mirror.sync();
    other.partition();
    await cluster.kv.set('flags/a', 1);
    await cluster.advance(5_000);
    expect(onStale).toHaveBeenCalledOnce();
    await other.heal();
    await mirror.sync();
    expect(mirror.get('flags/a')).toBe(1);
    expect(mirror.isStale).toBe(false);
  });

  it('a nightly job runs once per night on one of two processes', async () => {
    enable();
    await using cluster = await createTestCluster({ now });
    const runs = [];
    for (const { kv } of [cluster, cluster.addProcess()]) {
      cron(kv, 'report', '0 3 * * *', () => runs.push(cluster.now().toISOString()));
    }
    await cluster.advance(day + 3 * hour);
    expect(runs).toEqual(['2030-01-01T03:00:00.000Z', '2030-01-02T03:00:00.000Z']);
  });
});

describe('advance', () => {
  it('pauses virtual time until a cron handler that waits in real time has finished', async () => {
    await using cluster = await createTestCluster({ now, handlerWaitMs: 60_000 });
    const runs = [];
    cron(cluster.kv, 'report', '0 * * * *', async () => {
      await new Promise((resolve) => setTimeout(resolve, 2));
      runs.push(cluster.now().toISOString());
    });
    await cluster.advance(2 * hour);
    expect(runs).toEqual(['2030-01-01T01:00:00.000Z', '2030-01-01T02:00:00.000Z']);
  });

  it('goes on if a handler waits for virtual time', async () => {
    await using cluster = await createTestCluster({ handlerWaitMs: 1 });
    const { kv } = cluster;
    const work = track(withLock(kv, 'a', () => new Promise((resolve) => kv.clock.setTimer(resolve, hour))));
    await cluster.advance(hour - 1);
    expect(work.state).toBe('pending');
    await cluster.advance(1);
    expect(work.state).toBe('resolved');
  });

  it('by a whole day keeps a lock held, without writing a log entry for every renewal', async () => {
    await using cluster = await createTestCluster();
    const held = await lock(cluster.kv, 'a');
    const before = await cluster.kv.revision();
    await cluster.advance(day);
    expect((await cluster.kv.revision()) - before).toBeLessThan(50);
    expect(held.isHeld()).toBe(true);
    expect(await tryLock(cluster.addProcess().kv, 'a')).toBeNull();
  });

  it('aborts the signal of a self-renewing lease that was revoked, and keeps renewing a lease after a manual keepAlive', async () => {
    await using cluster = await createTestCluster();
    const grant = () => cluster.kv.grant({ ttlMs: 1_000, renew: true });
    const revoked = await grant();
    const kept = await grant();
    await cluster.advance(hour);
    await cluster.addProcess().kv.revoke(revoked.id);
    await kept.keepAlive();
    await cluster.advance(250);
    expect(revoked.signal.aborted).toBe(true);
    await cluster.advance(hour);
    expect(await cluster.kv.timeToLive(kept.id)).toMatchObject({ ttlMs: 1_000 });
  });
});

describe.each([0, hour])('a process that has held a lock for %d ms', (heldMs) => {
  async function contended() {
    const cluster = await createTestCluster();
    const other = cluster.addProcess();
    const held = await lock(other.kv, 'a', { ttlMs: 10_000 });
    await cluster.advance(heldMs);
    const next = track(lock(cluster.kv, 'a'));
    return { cluster, other, held, next, [Symbol.asyncDispose]: cluster.stop };
  }

  it.each([
    ['pause', false],
    ['partition', true],
    ['crash', false],
  ])('loses it one TTL after a %s', async (fault, notices) => {
    await using test = await contended();
    test.other[fault]();
    await test.cluster.advance(9_999);
    expect(test.next.state).toBe('pending');
    expect(test.held.signal.aborted).toEqual(notices);
    await test.cluster.advance(1);
    expect(test.next.state).toBe('resolved');
  });

  it('notices the loss when it resumes', async () => {
    await using test = await contended();
    test.other.pause();
    await test.cluster.advance(10_000);
    await test.other.resume();
    expect(test.held.signal.reason).toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
  });

  it.each([
    ['pause', 'resume'],
    ['partition', 'heal'],
  ])('keeps it through a short %s', async (fault, reverse) => {
    await using test = await contended();
    test.other[fault]();
    await test.cluster.advance(5_000);
    await test.other[reverse]();
    await test.cluster.advance(hour);
    expect(test.held.isHeld()).toBe(true);
    expect(test.next.state).toBe('pending');
  });

  it('leaves it to expire when it stops', async () => {
    await using test = await contended();
    await test.other.stop();
    expect(test.next.state).toBe('pending');
    await test.cluster.advance(10_100);
    expect(test.next.state).toBe('resolved');
  });

  it('hands it over within a second when it stops with releaseAfterMs', async () => {
    await using test = await contended();
    const start = test.cluster.now().getTime();
    await test.other.stop({ releaseAfterMs: 500 });
    expect(test.held.signal.aborted).toBe(true);
    expect(test.next.state).toBe('resolved');
    expect(test.cluster.now().getTime() - start).toBeLessThan(1_000);
    await expect(test.other.kv.get('a')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });
});

describe('during a partition', () => {
  it('calls wait in order, time out or are aborted, and a watch misses nothing', async () => {
    await using cluster = await createTestCluster();
    const other = cluster.addProcess();
    const event = track(other.kv.watch({ key: 'seen' }).next());
    other.partition();
    const abort = new AbortController();
    const late = track(other.kv.set('late', 1, { timeoutMs: 1_000 }));
    const aborted = track(other.kv.set('aborted', 1, { signal: abort.signal }));
    const writes = Promise.all([other.kv.set('a', 1), other.kv.setMany([{ key: 'a', value: 2 }])]);
    await cluster.kv.set('seen', true);
    abort.abort('enough');
    await cluster.advance(1_000);
    expect(late.value.code).toBe('RAFT_CONNECTION_FAILED');
    expect(aborted.value).toBe('enough');
    expect(event.state).toBe('pending');
    await other.heal();
    await writes;
    expect(event.value.value).toMatchObject({ key: 'seen' });
    expect((await cluster.kv.range()).entries).toMatchObject([{ key: 'a', value: 2 }, { key: 'seen' }]);
  });

  it('a watch can be closed or aborted', async () => {
    await using cluster = await createTestCluster();
    const other = cluster.addProcess();
    const abort = new AbortController();
    const watches = [other.kv.watch({ key: 'a' }), other.kv.watch({ key: 'a', signal: abort.signal })];
    const [closed, aborted] = watches.map((watch) => track(watch.next()));
    other.partition();
    await cluster.kv.set('a', 1);
    await watches[0].return();
    abort.abort('enough');
    await cluster.advance(0);
    expect(closed.value.done).toBe(true);
    expect(aborted.value).toBe('enough');
  });
});

it('a job of a process that has crashed is delivered again after its restart', async () => {
  await using cluster = await createTestCluster();
  const worker = cluster.addProcess();
  await queue(cluster.kv, 'mail').push('hello');
  await queue(worker.kv, 'mail').take();
  worker.crash();
  const again = track(queue(worker.restart(), 'mail').take());
  await cluster.advance(hour);
  expect(again.value).toMatchObject({ value: 'hello' });
});

it('a stop ends the loops of every living process without an error, and leaves nothing active', async () => {
  const cluster = await createTestCluster({ handlerWaitMs: 1e9 });
  const processes = [cluster, cluster.addProcess(), cluster.addProcess()];
  const loops = processes.flatMap(({ kv }, index) => [
    withLock(kv, `lock-${index}`, ({ signal }) => once(signal, 'abort')),
    kv.watch({ key: 'a' }).next(),
  ]);
  for (let writes = 0; writes < 5; writes++) await cluster.kv.set('b', writes);
  processes[1].pause();
  processes[2].partition();
  await Promise.all([cluster.stop(), cluster.stop()]);
  expect((await Promise.allSettled(loops)).map(({ status }) => status)).not.toContain('rejected');
  await expect(cluster.advance(1)).rejects.toThrow('the test cluster has stopped');
  await expect(cluster.kv.get('a')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  expect(() => cluster.addProcess()).toThrow('the test cluster has stopped');
});

describe('a wrong argument', () => {
  it.each([
    [{ now: 'tomorrow' }, /as now, which must be a date/],
    [{ now: new Date(Number.NaN) }, /as now, which must be a date/],
    [{ startDate: now }, /no field 'startDate'. It takes .*now/],
    [{ nodes: 3 }, /has no field 'nodes'/],
    [{ handlerWaitMs: -1 }, /must be a number of milliseconds/],
    [3, /options must be an object/],
  ])('%j is rejected by createTestCluster', async (options, message) => {
    await expect(createTestCluster(options)).rejects.toThrow(message);
  });

  it('to the cluster or a process is rejected with advice on how to correct it', async () => {
    await using cluster = await createTestCluster();
    for (const ms of [undefined, -1, Number.NaN, Number.POSITIVE_INFINITY, '1h', new Date()]) {
      await expect(cluster.advance(ms)).rejects.toThrow(/takes a number of milliseconds/);
    }
    const other = cluster.addProcess();
    expect(() => other.pause(5_000)).toThrow('To let time pass, call advance(ms)');
    expect(() => other.restart()).toThrow('Call crash() or await stop() first');
    other.crash();
    expect(() => other.pause()).toThrow('this one has crashed. Call restart()');
  });
});

it('a backup of a test cluster completes in virtual time although a key is written after each chunk', async () => {
  const { kv, backup, advance, stop } = await createTestCluster();
  let chunks = 0;
  for await (const _ of backup()) {
    await advance(10);
    await kv.set('chunks', ++chunks);
  }
  expect(chunks).toBeGreaterThan(1);
  await stop();
});
