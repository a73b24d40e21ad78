import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { importQuickStart } from '../../../tooling/vitest/readme.js';
import { temporaryDirectory } from './support/files.js';
import { rejectionOf } from './support/problems.js';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../README.md');
const reference = read('../../../docs/reference/configuration.md');
const here = process.cwd();

afterEach(() => {
  process.chdir(here);
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it('the quick start of the README works with its file', async () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'node-1.yaml'), /```yaml\n([\s\S]*?)```/.exec(readme)![1]!);
  process.chdir(directory);
  // Others may use the ports of the defaults.
  vi.stubEnv('RAFT_BIND_PORT', '0');
  vi.stubEnv('RAFT_ADMIN_API__BIND_PORT', '0');
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await importQuickStart(new URL('..', import.meta.url));
  expect(log.mock.calls).toEqual([['hello']]);
  expect(write.mock.calls.join('')).toContain('"message":"started"');
}, 60_000);

it('the error messages in the reference are exact', async () => {
  const [, message = ''] = /```text\nRAFT_INVALID_CONFIG: ([\s\S]*?)\n```/.exec(reference) ?? [];
  const file = join(temporaryDirectory(), 'node-1.yaml');
  const keys = ['raft:', '  hartbeat_interval: 1s', '  pre_vote: true', '  election_timeout_min: 200ms'];
  writeFileSync(
    file,
    ['consensus:', '  node_id: a', ...Array(6).fill('  #'), ...keys.map((line) => `  ${line}`)].join('\n'),
  );
  const error = await rejectionOf(file, { env: { RAFT_TRANSPORT__TYPE: 'quic' } });
  expect(error.message.replaceAll(file, 'node-1.yaml')).toBe(message);
});

it('the example in docs/reference/configuration.md is accepted', async () => {
  const { loadConfig } = await import('@raft/config');
  const file = join(temporaryDirectory(), 'node-1.yaml');
  writeFileSync(file, /```yaml\n([\s\S]*?)```/.exec(reference)![1]!);
  const { config, warnings } = await loadConfig(file, { env: { ADMIN_KEY: 'x'.repeat(16) } });
  expect(config).toMatchObject({
    node_id: 'node-1',
    security: { enable_mtls: true },
    admin_api: { enable_auth: true },
  });
  expect(warnings).toEqual([]);
});
