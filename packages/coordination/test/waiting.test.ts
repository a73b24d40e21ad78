import { getEventListeners } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { lock, queue, tryLock } from '../src/index.ts';
import { alone } from './support/calendar.ts';
import { failure, outcomeOf } from './support/helpers.ts';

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
  ])(
    'for a lock and gets the error %s with the flags %j either retries after a pause or fails (retries: %s)',
    async (code, options, triesAgain) => {
      await using cluster = await alone();
      const kv = cluster.kv();
      const error = failure(`RAFT_${code}`, options);
      const { signal } = new AbortController();
      const start = clock.now();
      vi.spyOn(kv.commands, 'leasedTxn').mockRejectedValueOnce(error);
      const held = await outcomeOf(lock(kv, 'it', { signal, timeoutMs: 1_000 }));
      expect(held !== error).toEqual(triesAgain);
      // The first pause is 100 ms, which jitter shortens by up to half.
      expect(clock.now() - start >= 50).toEqual(triesAgain);
      expect(getEventListeners(signal, 'abort')).toEqual([]);
      if (!triesAgain) return;
      vi.spyOn(kv, 'revoke').mockRejectedValueOnce(error);
      await held.release();
    },
  );

  it('for a lock rejects if its watch fails with RAFT_FORBIDDEN, or with an error that is not a RaftError', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const forbidden = failure('RAFT_FORBIDDEN');
    const foreign = { code: 'RAFT_TIMEOUT' };
    await using _ = await lock(kv, 'it');
    for (const error of [forbidden, foreign]) {
      const failing = { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(error) }) };
      vi.spyOn(kv, 'watchBatches').mockReturnValueOnce(failing);
      expect(await outcomeOf(lock(kv, 'it', { timeoutMs: 1_000 }))).toBe(error);
    }
  });

  it('sends no reads until a relevant key changes', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const jobs = queue(cluster.kv(), 'it');
    await jobs.push(1);
    const held = await lock(kv, 'it');
    const job = await jobs.take();
    const stop = new AbortController();
    const waiting = [lock(kv, 'it', { signal: stop.signal }), jobs.take({ signal: stop.signal })].map(outcomeOf);
    await after(50);
    const read = vi.spyOn(cluster.nodes.get('a'), 'read');
    const later = await tryLock(kv, 'it');
    await job.extend();
    await after(1_000);
    expect(read.mock.calls).toEqual([]);
    expect(later).toBeNull();
    expect(held.signal.aborted).toBe(false);
    stop.abort('enough');
    expect(await Promise.all(waiting)).toEqual(['enough', 'enough']);
  });

  it('ends at its timeoutMs, also while its place in the line is being written', async () => {
    await using cluster = await KvCluster.start();
    const [behind] = cluster.followers;
    const kv = cluster.kv(behind);
    const start = clock.now();
    cluster.network.isolate(behind);
    await expect(lock(kv, 'it', { timeoutMs: 100 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
    expect(clock.now() - start).toBeLessThan(200);
  });

  it('releasing reports a persistent error, but no error for a stopped node', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const one = await lock(kv, 'one');
    const two = await lock(kv, 'two');
    vi.spyOn(kv, 'revoke').mockRejectedValueOnce(failure('RAFT_FORBIDDEN'));
    await expect(one.release()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
    await cluster.crash('a');
    await two.release();
  });
});
