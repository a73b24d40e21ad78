import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { optionsTest } from '../../../tooling/vitest/readme.js';
import { temporaryDirectory } from './support/directory.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000 });

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../README.md');
const reference = read('../../../docs/reference/security.md');

function enterTemporaryDirectory(): void {
  const before = process.cwd();
  process.chdir(temporaryDirectory());
  onTestFinished(() => process.chdir(before));
}

it('the quick start of the README is test/quick-start.ts, and works', async () => {
  expect(readme).toContain(`\`\`\`ts\n${read('./quick-start.ts')}\`\`\``);
  enterTemporaryDirectory();
  vi.stubEnv('RAFT_ENCRYPTION_KEY', Buffer.alloc(32, 7).toString('base64'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await import('./quick-start.js');
  expect(log.mock.calls.flat()).toEqual(['hello']);
});

it('the example of access control is test/access-example.ts, and works', async () => {
  expect(reference).toContain(`\`\`\`ts\n${read('./access-example.ts')}\`\`\``);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await import('./access-example.js');
  expect(log.mock.calls).toEqual([['deployer', 'POST /apply', 'ok'], ['done for deployer']]);
});

optionsTest(new URL('..', import.meta.url));
