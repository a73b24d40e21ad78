import { getEventListeners } from 'node:events';
import { KvClient } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { cron, elect, lock, queue, readWriteLock, semaphore, tryLock } from '../../src/index.ts';
import { failure, outcomeOf, ttlsOf } from '../support/helpers.ts';

const ttlMs = 600_000;
const timeout = (details = {}) => failure('RAFT_TIMEOUT', { indeterminate: true, details });

/** A client whose commands pass through `intercept`, which gets the function that applies one. */
function intercepted(cluster, intercept) {
  const node = cluster.connection();
  const apply = (command, options) => intercept((own = options) => node.apply(command, own), command);
  return new KvClient({ apply, read: node.read.bind(node), watch: node.watch.bind(node) }, { clock });
}

it("a worker measures a job's ackWithinMs from when it sent the claim", async () => {
  await using cluster = await KvCluster.start(['a']);
  await queue(cluster.kv(), 'q').push(1);
  let claimedAt;
  const kv = intercepted(cluster, (apply, { then }) => {
    if (claimedAt !== undefined) return new Promise(() => {});
    if (!then?.some(({ action }) => action === 'claim')) return apply();
    claimedAt = clock.now();
    return apply().finally(() => after(2_000));
  });
  const jobs = queue(kv, 'q', { ackWithinMs: 10_000 });
  const { signal } = await new Promise((run) => jobs.work((job) => new Promise(() => run(job)), { onError() {} }));
  expect(signal.aborted).toBe(false);
  await after(claimedAt + 9_900 - clock.now());
  expect(signal.aborted).toBe(true);
  kv.holdings.end(failure('RAFT_STOPPED'));
});

it('a lock request that arrives after its caller has timed out and cleaned up leaves no lease', async () => {
  await using cluster = await KvCluster.start(['a']);
  let deliver;
  const kv = intercepted(cluster, async (apply, { grantMs }) => {
    if (grantMs === undefined) return apply();
    deliver = () => apply({ session: { id: 'client', sequence: 1 } });
    throw timeout({ session: 'client', sequence: 1 });
  });
  await outcomeOf(tryLock(kv, 'name', { ttlMs }));
  await after(1_000);
  await outcomeOf(deliver());
  expect(await ttlsOf(kv)).toEqual([]);
});

it('during an outage, the cleanup of many timed-out lock requests sends one request at a time', async () => {
  await using cluster = await KvCluster.start(['a']);
  let isDown = true;
  let others = 0;
  const kv = intercepted(cluster, async (apply, { grantMs }) => {
    if (!isDown) return apply();
    if (grantMs === undefined) others++;
    await (grantMs === undefined ? after(5_000) : apply());
    throw timeout();
  });
  await Promise.all(times(150, (i) => outcomeOf(readWriteLock(kv, i < 120 ? 'one' : `${i}`).tryRead({ ttlMs }))));
  await after(9_000);
  expect([others, await kv.count()]).toEqual([2, 150]);
  isDown = false;
  await after(3_000);
  expect(await ttlsOf(kv)).toEqual([]);
});

const recipes = Object.entries({
  lock,
  tryLock,
  elect,
  semaphore: (kv, name, options) => semaphore(kv, name, { permits: 1, ...options }),
  read: (kv, name, options) => readWriteLock(kv, name).read(options),
  write: (kv, name, options) => readWriteLock(kv, name).write(options),
});

describe('during an outage', { tags: ['variant'] }, () => {
  it('after a long loss of quorum, locks that were held or awaited exist, and those that were released, aborted or timed out are gone', async () => {
    await using cluster = await KvCluster.start(['a', 'b']);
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
    await using cluster = await KvCluster.start(['a']);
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

it('cron still runs later ticks after the response to its request to claim a tick was lost', {
  tags: ['variant'],
}, async () => {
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
])('concurrent calls of %s share their abort listeners', { tags: ['variant'] }, async (_, call) => {
  await using cluster = await KvCluster.start(['a']);
  const kv = intercepted(cluster, (apply) => apply().finally(() => after(100)));
  const controller = new AbortController();
  const { signal } = controller;
  const calls = times(40, (i) => outcomeOf(call(kv, 'name', i % 2 === 0 ? { signal } : {})));
  for (const delayMs of [50, 500, 0]) {
    for (const shared of [signal, kv.holdings.stopping]) {
      expect(getEventListeners(shared, 'abort').length).toBeLessThan(5);
    }
    await after(delayMs);
  }
  controller.abort();
  kv.holdings.end(failure('RAFT_STOPPED'));
  for (const result of await Promise.all(calls)) result?.close?.();
});
