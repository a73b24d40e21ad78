import { expect, it } from 'vitest';
import { filled } from './scan-pages-setup.ts';

it('a scan of 100,000 small keys takes at most 120 reads', async () => {
  const { map, keys, limits } = await filled(100_000);
  expect((await map.keys()).join()).toBe(keys.join());
  expect(limits().length).toBeLessThanOrEqual(120);
});
