import { expect, it, onTestFinished, vi } from 'vitest';
import { newProject } from '../../../tooling/vitest/folders.ts';
import { importBlock, importQuickStart, optionsTest } from '../../../tooling/vitest/readme.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000 });

function enterTemporaryDirectory(): void {
  const before = process.cwd();
  process.chdir(newProject());
  onTestFinished(() => process.chdir(before));
}

it('the quick start of the README works', async () => {
  enterTemporaryDirectory();
  vi.stubEnv('RAFT_ENCRYPTION_KEY', Buffer.alloc(32, 7).toString('base64'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await importQuickStart(new URL('..', import.meta.url));
  expect(log.mock.calls.flat()).toEqual(['hello']);
});

it('the example of access control works', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await importBlock(new URL('..', import.meta.url), '../../docs/reference/security.md', '## Access control');
  expect(log.mock.calls).toEqual([['deployer', 'POST /apply', 'ok'], ['done for deployer']]);
});

optionsTest(new URL('..', import.meta.url));
