import { expect, it } from 'vitest';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { rateLimit } from '../../src/index.ts';
import { alone } from '../support/calendar.ts';

const prefix = '_coordination/rate/ann/';

it('a large rate limit holds in every window using one small key, and allows a rejected call after retryAfterMs', async () => {
  await using cluster = await alone();
  const [kv, limit, windowMs, allowed] = [cluster.kv(), 3_000, 6_400, []];
  const usedIn = (ms) => allowed.reduce((sum, [at, cost]) => sum + (at > clock.now() - ms ? cost : 0), 0);
  let [rejections, longest] = [0, 0];
  for (let i = 0; i < 180; i++, await after((i * 7) % 40)) {
    const options = { limit, windowMs, cost: 1 + ((i * 37) % 70) };
    const { retryAfterMs } = await rateLimit(kv, 'ann', options);
    if (retryAfterMs > 0) {
      rejections++;
      expect(usedIn(windowMs + windowMs / 64 + 1) + options.cost).toBeGreaterThan(limit);
      await after(retryAfterMs);
      expect((await rateLimit(kv, 'ann', options)).allowed).toBe(true);
    }
    allowed.push([clock.now(), options.cost]);
    expect(usedIn(windowMs)).toBeLessThanOrEqual(limit);
    longest = Math.max(longest, (await kv.range({ prefix })).entries[0].value.length);
  }
  expect(rejections).toBeGreaterThan(0);
  expect(longest).toBe(65);
  expect(await kv.usage()).toMatchObject({ keys: 1, leases: 1 });
  await after(windowMs + 100);
  expect(await kv.usage()).toMatchObject({ keys: 0, leases: 0 });
});
