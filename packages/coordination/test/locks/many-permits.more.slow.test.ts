import { expect, it } from 'vitest';
import { bytesOfHandover } from './many-permits.ts';

it('with three times the permits, a handover reads about three times as much', async () => {
  expect(await bytesOfHandover(60, 60)).toBeLessThan(4 * (await bytesOfHandover(20, 20)));
});
