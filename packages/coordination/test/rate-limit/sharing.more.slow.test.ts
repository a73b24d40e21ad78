import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { rateLimit } from '../../src/index.ts';
import { atVersion2 } from '../support/earlier-member.ts';

describe.each([2, 3])('rate limits on one name, at version %i,', (version) => {
  const start = version === 2 ? atVersion2 : KvCluster.start;
  const allowedOf = async (kv, count, options) => {
    const results = await Promise.all(Array.from({ length: count }, () => rateLimit(kv, 'ann', options)));
    return results.filter(({ allowed }) => allowed).length;
  };

  it('count their calls separately if their windows or limits differ', async () => {
    await using cluster = await start(['a', 'b', 'c']);
    const limits = [
      { limit: 3, windowMs: 200 },
      { limit: 3, windowMs: 60_000 },
      { limit: 5, windowMs: 200 },
    ];
    const round = () => Promise.all(limits.map((options, i) => allowedOf(cluster.kv(cluster.ids[i]), 8, options)));
    expect(await round()).toEqual([3, 3, 5]);
    await after(50);
    expect((await rateLimit(cluster.kv(), 'ann', limits[2])).retryAfterMs).toBeLessThanOrEqual(151);
    await after(200);
    expect(await rateLimit(cluster.kv(), 'ann', limits[0])).toEqual({ allowed: true, remaining: 2, retryAfterMs: 0 });
    expect(await round()).toEqual([2, 0, 5]);
  });
});
