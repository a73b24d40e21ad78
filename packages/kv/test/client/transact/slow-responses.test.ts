import { expect, it, vi } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';

const never = () => new Promise(() => {});

it('a transaction whose last read has had no response for two seconds times out without costing a job an attempt', async () => {
  const map = new LoneMap();
  vi.spyOn(map, 'read').mockImplementation(never);
  const work = (tx) => after(8_000).then(() => tx.get('k'));
  const error = await map.kv.transact(work, { timeoutMs: 10_000 }).catch((thrown) => thrown);
  expect([error.code, error.details.waitedMs]).toEqual(['RAFT_TIMEOUT', undefined]);
});

it("a request for a lock obeys its signal while the cluster's version is still unknown", async () => {
  const map = new LoneMap();
  vi.spyOn(map, 'read').mockImplementation(never);
  const abort = new AbortController();
  const request = map.kv.commands.leasedTxn({ ttlMs: 1_000, then: [] }, abort.signal).catch(() => 'aborted');
  abort.abort();
  expect(await Promise.race([request, after(1_000)])).toBe('aborted');
});
