import { describe, expect, it } from 'vitest';
import { LoneMap, set, times } from '../../../../tooling/vitest/lone-map.ts';

describe('the limits', () => {
  it('defer further lease expiries to the next entry after 50,000 deleted keys, at application version 3', async () => {
    const map = new LoneMap({ version: 3 });
    const [large, small] = [await map.kv.grant({ ttlMs: 10 }), await map.kv.grant({ ttlMs: 11 })];
    for (let i = 0; i < 50; i++)
      await map.kv.txn({ then: times(1_000, (j) => set(`${i}/${j}`, 1, { lease: large.id })) });
    await map.kv.set('last', 1, { lease: small.id });
    for (const size of [1, 0]) {
      map.wakeAt(20);
      expect(map.machine.size).toBe(size);
    }
  });
});
