/** The sentences under "Guaranteed" in the README that concern faults. The others are tested with their recipes. */
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { counter, elect, lock, nodeCronCoordinator, queue, semaphore } from '../src/index.ts';

describe.each([
  ['a lock', (kv, options) => lock(kv, 'it', options)],
  ['a semaphore', (kv, options) => semaphore(kv, 'it', { permits: 1, ...options })],
  ['an election', (kv, options) => elect(kv, 'it', options)],
])('%s', (_, acquire) => {
  it("aborts a partitioned holder's signal before the next caller acquires it, and fails transactions that use the old guard", async () => {
    await using cluster = await KvCluster.start();
    const [cut, other] = cluster.followers;
    const held = await acquire(cluster.kv(cut), { ttlMs: 1_000 });
    cluster.network.isolate(cut);
    await acquire(cluster.kv(other));
    expect(held.signal.aborted).toBe(true);
    expect((await cluster.kv(other).txn({ if: [held.guard] })).ok).toBe(false);
  });
});

describe('a counter', () => {
  it('is never read stale, not even on a member that is cut off', async () => {
    await using cluster = await KvCluster.start();
    const [cut] = cluster.followers;
    cluster.network.isolate(cut);
    await counter(cluster.kv(cluster.leader), 'n').add();
    const read = counter(cluster.kv(cut), 'n').get();
    await after(100);
    cluster.network.heal();
    expect(await read).toBe(1);
  });

  it('counts each add once when the leader dies while it is under way', async () => {
    await using cluster = await KvCluster.start();
    const counters = cluster.followers.map((id) => counter(cluster.kv(id), 'n'));
    const { leader } = cluster;
    const values = [];
    const adding = [...counters, ...counters].map(async (one) => {
      for (let i = 0; i < 10; i++) if (values.push(await one.add()) === 9) void cluster.crash(leader);
    });
    await Promise.all(adding);
    expect(values.sort((a, b) => a - b)).toEqual(Array.from({ length: 40 }, (_, i) => i + 1));
  });
});

describe('a queue', () => {
  it('delivers the oldest job again when its worker dies, and no job after its acknowledgement', async () => {
    await using cluster = await KvCluster.start();
    const [dying, other] = [cluster.leader, cluster.followers[0]];
    const [first, second] = [dying, other].map((id) => queue(cluster.kv(id), 'mail', { ackWithinMs: 300 }));
    for (const value of [1, 2, 3]) await first.push(value);
    await first.take();
    await cluster.crash(dying);
    await after(2_000);
    for (const value of [1, 2, 3]) {
      const job = await second.take();
      expect(job.value).toEqual(value);
      expect(await job.ack()).toBe(true);
    }
    await expect(second.take({ timeoutMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  });

  it('delivers a job to exactly one of several workers that call take() concurrently', async () => {
    await using cluster = await KvCluster.start();
    const takes = cluster.ids.map((id) => queue(cluster.kv(id), 'mail').take({ timeoutMs: 1_000 }));
    await queue(cluster.kv(), 'mail').push(1);
    const outcomes = await Promise.allSettled(takes);
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  it('accepts ack, but not extend or nack, after ackWithinMs has passed, if no other worker has the job', async () => {
    await using cluster = await KvCluster.start(['a']);
    const jobs = queue(cluster.kv(), 'mail', { ackWithinMs: 100 });
    await jobs.push(1);
    const job = await jobs.take();
    await after(200);
    expect(await job.extend()).toBe(false);
    expect(await job.nack()).toBe(false);
    expect(await job.ack()).toBe(true);
    expect(await jobs.size()).toBe(0);
  });
});

describe('the coordinator of node-cron', () => {
  it('lets nothing run without a quorum', async () => {
    await using cluster = await KvCluster.start(undefined, { applyTimeoutMs: 500 });
    cluster.network.isolate('a');
    await expect(nodeCronCoordinator(cluster.kv('a')).shouldRun('report:tick', 1)).rejects.toMatchObject({
      code: expect.stringMatching(/^RAFT_/),
    });
  });
});
