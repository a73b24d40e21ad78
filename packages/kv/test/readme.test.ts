import { expect, test, vi } from 'vitest';
import { importQuickStart } from '../../../tooling/vitest/readme.js';

test('the quick start of the README does what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await importQuickStart(new URL('..', import.meta.url));
  expect(log.mock.calls).toEqual([
    [true, false],
    ['articles/1', 1],
  ]);
});
