import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { optionsTest } from './readme.ts';

/**
 * What holds for the README of every storage package: its quick start is `test/quick-start.ts`, whose node counts its runs
 * in the store. Its options are left to the API reference.
 */
export function readmeTests(packageFolder: URL, quickStart: () => Promise<unknown>): void {
  const read = (path: string): string => readFileSync(new URL(path, packageFolder), 'utf8');
  const readme = read('README.md');

  describe('the README', () => {
    it('has a quick start that works', async () => {
      expect(readme).toContain(`\`\`\`ts\n${read('test/quick-start.ts')}\`\`\``);
      const log = vi.spyOn(console, 'log').mockReturnValue();
      const before = process.cwd();
      const folder = mkdtempSync(join(tmpdir(), 'raft-readme-'));
      process.chdir(folder);
      try {
        await quickStart();
        vi.resetModules();
        await quickStart();
      } finally {
        process.chdir(before);
        rmSync(folder, { recursive: true });
      }
      expect(log.mock.calls).toEqual([['run 1'], ['run 2']]);
    }, 120_000);
  });
  optionsTest(packageFolder);
}
