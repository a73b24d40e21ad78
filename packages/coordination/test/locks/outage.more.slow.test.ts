import { getEventListeners } from 'node:events';
import { KvStateMachine } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../tooling/vitest/lone-map.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron, elect, lock, queue, readWriteLock, semaphore, tryLock } from '../../src/index.ts';
import { failure, outcomeOf } from '../support/helpers.ts';
import { intercepted, timeout, ttlMs } from './outage-setup.ts';

const recipes = Object.entries({
  lock,
  tryLock,
  elect,
  semaphore: (kv, name, options) => semaphore(kv, name, { permits: 1, ...options }),
  read: (kv, name, options) => readWriteLock(kv, name).read(options),
  write: (kv, name, options) => readWriteLock(kv, name).write(options),
});

describe.each([4, 5])('at application version %i', (version) => {
  const options = () => ({ stateMachine: Object.assign(new KvStateMachine(), { version }) });

  it('after a long loss of quorum, locks that were held or awaited exist, and those that were released, aborted or timed out are gone', async () => {
    await using cluster = await KvCluster.start(['a', 'b'], options);
    const [follower] = cluster.followers;
    const kv = cluster.kv(cluster.leader).namespace('team/');
    const impatient = new AbortController();
    const limits = { ttlMs, signal: impatient.signal };
    const kept = await lock(kv, 'kept', { ttlMs });
    const released = await lock(kv, 'released', { ttlMs });
    const calls = [outcomeOf(lock(kv, 'kept', limits))];
    await after(100);
    await cluster.crash(follower);
    calls.push(...recipes.map(([name, acquire]) => outcomeOf(acquire(kv, name, limits))));
    calls.push(outcomeOf(tryLock(kv, 'timed-out', { ttlMs })));
    const waiting = lock(kv, 'awaited', { ttlMs });
    await after(2_000);
    impatient.abort();
    await Promise.all([...calls, released.release(), after(35_000)]);
    await cluster.start(follower);
    await after(5_000);
    const { entries } = await kv.range();
    expect(entries.map(({ key }) => key.split('/')[2])).toEqual(['awaited', 'kept']);
    expect(await kv.txn({ if: [kept.guard, (await waiting).guard], then: [] })).toMatchObject({ ok: true });
  });

  it.each(recipes)('the holder of a %s measures its TTL from when it sent the request', async (_, acquire) => {
    await using cluster = await KvCluster.start(['a'], options);
    const kv = intercepted(cluster, (apply, { type }) =>
      type === 'keepAlive' ? new Promise(() => {}) : apply().finally(() => after(2_000)),
    );
    const sentAt = clock.now();
    const held = await acquire(kv, 'name');
    await after(sentAt + 9_000 - clock.now());
    expect(held.isHeld()).toBe(true);
    await after(900);
    expect([held.signal.aborted, held.isHeld()]).toEqual([true, false]);
  });
});

it('cron still runs later ticks after the response to its request to claim a tick was lost', async () => {
  await using cluster = await KvCluster.start(['a']);
  let downUntil;
  let runs = 0;
  const kv = intercepted(cluster, async (apply, { then }) => {
    if (clock.now() < downUntil) throw timeout();
    const result = await apply();
    if (downUntil !== undefined || !then?.some(({ key }) => key?.endsWith('/running'))) return result;
    downUntil = clock.now() + 3_000;
    throw timeout();
  });
  await using _schedule = cron(kv, 'name', '* * * * * *', () => runs++, { ttlMs, onError() {} });
  await after(20_000);
  expect(downUntil).toBeDefined();
  expect(runs).toBeGreaterThan(0);
});

// Adding a listener to a signal takes time in proportion to those that it has.
it.each([
  ...recipes,
  ['take', (kv, name, options) => queue(kv, name).take(options)],
  ['mirror', (kv, name, options) => kv.mirror(name, options)],
])('concurrent calls of %s share their abort listeners', async (_, call) => {
  await using cluster = await KvCluster.start(['a']);
  const kv = intercepted(cluster, (apply) => apply().finally(() => after(100)));
  const controller = new AbortController();
  const { signal } = controller;
  const calls = times(40, (i) => outcomeOf(call(kv, 'name', i % 2 === 0 ? { signal } : {})));
  for (const delayMs of [50, 500, 0]) {
    for (const shared of [signal, kv.holdings.stopping])
      expect(getEventListeners(shared, 'abort').length).toBeLessThan(5);
    await after(delayMs);
  }
  controller.abort();
  kv.holdings.end(failure('RAFT_STOPPED'));
  for (const result of await Promise.all(calls)) result?.close?.();
});
