// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the options have variables of the configuration
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { afterAll, expect, it, vi } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'raft-refusals-'));
afterAll(() => rmSync(folder, { recursive: true }));
const inMemory = { thread: false, config: { storage: { type: 'memory' } } } as const;

it('a value that is too large is told the limit that it must meet, and its setting', async () => {
  await using cluster = await joinCluster({ dir: join(folder, 'large'), ...inMemory });
  for (const bytes of [1_500_000, 3_000_000]) {
    const error = await cluster.kv.set('key', 'x'.repeat(bytes)).catch((thrown) => thrown);
    expect(error).toMatchObject({ code: 'RAFT_COMMAND_TOO_LARGE', details: { maxCommandBytes: 1_048_576 } });
    expect(error.message).toMatch(/the limit is 1048576; .*raft\.max_command_bytes/);
    expect(error.message).not.toContain('admin_api');
  }
});

it.each([
  { dir: join(folder, 'secret'), secret: 'Zk3${Qp9v}rT4w' },
  { dir: join(folder, 'secret'), secret: 73915 },
  { endpoints: 'http://me:Zk3,Qp9v@127.0.0.1:1' },
  { endpoints: 'http://127.0.0.1:1?token=Qp9v' },
])('the error for %o has no part of the secret', async (options) => {
  const error = await joinCluster({ ...options, ...('dir' in options && inMemory) }).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(Error);
  expect(inspect(error, { depth: null })).not.toMatch(/Zk3|Qp9v|rT4w|73915/);
});

it('a dir with a variable causes a warning that names both directories', async () => {
  const logger = { ...silentLogger, warn: vi.fn(), child: () => logger };
  await using _ = await joinCluster({ dir: join(folder, '${RAFT_UNSET:-store}'), logger, ...inMemory });
  const warning = expect.stringMatching(/the store is in \S+store, while member\.json .* in \S+:-store\}/);
  await vi.waitFor(() => expect(logger.warn).toHaveBeenCalledWith(expect.anything(), warning));
});
