import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../tooling/vitest/lone-map.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue, readWriteLock, tryLock } from '../../src/index.ts';
import { failure, outcomeOf, ttlsOf } from '../support/helpers.ts';
import { intercepted, timeout, ttlMs } from './outage-setup.ts';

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
