import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { semaphore } from '../../src/index.ts';

describe('the permits of a semaphore', () => {
  const ask = (kv, permits) =>
    semaphore(kv, 'pool', { permits, timeoutMs: 500 }).then(
      () => 'holds',
      ({ code }) => ({ RAFT_VALIDATION: 'rejected', RAFT_TIMEOUT: 'waits' })[code],
    );
  const askAll = (kv, numbers) => Promise.all(numbers.map((permits) => ask(kv, permits)));
  /** What a contender of release 0.1.0 writes, before it checks its number. */
  const joinAsRelease = (kv, permits) =>
    kv.txn({ then: [{ type: 'append', prefix: '_coordination/semaphore/pool/', value: { permits, value: 'old' } }] });

  it('stay unchanged when concurrent callers give a different number, and callers with the right number are unaffected', async () => {
    await using cluster = await KvCluster.start();
    await ask(cluster.kv('a'), 2);
    const outcomes = await askAll(cluster.kv('b'), [5, 5, 2, 1, 5, 2]);
    expect(outcomes).toEqual(['rejected', 'rejected', 'holds', 'rejected', 'rejected', 'waits']);
  });

  it('are set by the first of several concurrent callers if the semaphore is unused', async () => {
    await using cluster = await KvCluster.start();
    expect(await askAll(cluster.kv(), [1, 3, 3, 1])).toEqual(['holds', 'rejected', 'rejected', 'waits']);
  });

  it('admit a slow caller even if the other holders change during each of its requests', async () => {
    await using cluster = await KvCluster.start(['a']);
    const fast = cluster.kv();
    const slow = cluster.kv();
    let held = await semaphore(fast, 'pool', { permits: 2 });
    const txn = vi.spyOn(slow.commands, 'leasedTxn').mockImplementation(async (...call) => {
      const previous = held;
      held = await semaphore(fast, 'pool', { permits: 2 });
      await previous.release();
      await after(50);
      return fast.commands.leasedTxn(...call);
    });
    expect(await ask(slow, 2)).toBe('holds');
    expect(txn.mock.calls).toHaveLength(2);
  });

  it('are checked again if the semaphore changes hands between two calls of a contender', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const late = cluster.kv();
    for (const join of [() => semaphore(kv, 'pool', { permits: 2 }), () => joinAsRelease(kv, 2)]) {
      await join();
      vi.spyOn(late.commands, 'leasedTxn').mockImplementationOnce(async (...call) => {
        const outcome = await kv.commands.leasedTxn(...call);
        await kv.deleteRange({ prefix: '_coordination/' });
        await ask(kv, 5);
        return outcome;
      });
      expect(await ask(late, 2)).toBe('rejected');
      await kv.deleteRange({ prefix: '_coordination/' });
    }
  });

  it('are also taken by callers of an earlier release, except by one that gave a different number of permits', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await joinAsRelease(kv, 3);
    await joinAsRelease(kv, 5);
    expect(await askAll(kv, [5, 3, 3])).toEqual(['rejected', 'holds', 'waits']);
    // The earlier release treats every key under the prefix as a contender.
    const { entries } = await kv.range({ prefix: '_coordination/semaphore/pool/' });
    expect(entries.map(({ value }) => value.permits)).toEqual([3, 5, 3]);
  });

  it('are the same for all holders while callers with different numbers come and go, and nothing stays behind', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await KvCluster.start();
    const holders = [];
    const used = new Set();
    const violations = [];
    const contend = async (permits, i) => {
      for (let round = 0; round < 12; round++) {
        await after((i * 7 + round * 13) % 40);
        await using held = await semaphore(cluster.kv(cluster.ids[i % 3]), 'pool', { permits }).catch((error) => {
          expect(error.message).toContain('is in use with');
        });
        if (held === undefined) continue;
        used.add(permits);
        if (holders.push(permits) > permits || new Set(holders).size > 1) violations.push([...holders]);
        await after(i % 4);
        holders.splice(holders.indexOf(permits), 1);
      }
    };
    await Promise.all([1, 1, 2, 2, 2, 3, 3, 3, 3].map(contend));
    expect(used.size).toBe(3);
    expect(await cluster.kv().count()).toBe(0);
    expect(violations).toEqual([]);
  });
});
