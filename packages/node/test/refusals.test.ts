// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the options have variables of the configuration
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { silentLogger } from '@raft/core';
import { storeTypesIn } from '@raft/core/storage';
import { joinCluster } from '@raft/node';
import { afterAll, expect, it, vi } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'raft-refusals-'));
afterAll(() => rmSync(folder, { recursive: true }));
const inMemory = { thread: false, logger: silentLogger, config: { storage: { type: 'memory' } } } as const;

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

it.each([
  ['${RAFT_UNSET:-store}', 'store', /the store is in \S+store, while member\.json .* in \S+:-store\}/],
  ['.next/standalone/data', '.next/standalone/data', /the next build of Next\.js would delete the data/],
])('no store is created in the dir %s, but one that is there opens, with a warning', async (dir, store, problem) => {
  const options = { dir: join(folder, dir), thread: false };
  await expect(joinCluster(options)).rejects.toThrow(problem);
  expect(storeTypesIn(join(folder, store))).toEqual([]);

  const made = join(folder, 'made');
  const first = await joinCluster({ dir: made, thread: false });
  await first.kv.set('key', 1).finally(() => first.stop());
  cpSync(made, join(folder, store), { recursive: true });
  rmSync(made, { recursive: true });
  const logger = { ...silentLogger, warn: vi.fn(), child: () => logger };
  await using cluster = await joinCluster({ ...options, logger });
  expect(await cluster.kv.get('key')).toMatchObject({ value: 1 });
  await vi.waitFor(() => expect(logger.warn).toHaveBeenCalledWith(expect.anything(), expect.stringMatching(problem)));
});
