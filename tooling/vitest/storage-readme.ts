import { describe, expect, it, vi } from 'vitest';
import { newProject } from './folders.ts';
import { importQuickStart, optionsTest } from './readme.ts';

/**
 * What holds for the README of every storage package: the node of its quick start counts its runs
 * in the store. Its options are left to the API reference.
 */
export function readmeTests(packageFolder: URL): void {
  describe('the README', () => {
    it('has a quick start that works', async () => {
      const log = vi.spyOn(console, 'log').mockReturnValue();
      const before = process.cwd();
      process.chdir(newProject());
      try {
        await importQuickStart(packageFolder);
        vi.resetModules();
        await importQuickStart(packageFolder);
      } finally {
        process.chdir(before);
      }
      expect(log.mock.calls).toEqual([['run 1'], ['run 2']]);
    }, 120_000);
  });
  optionsTest(packageFolder);
}
