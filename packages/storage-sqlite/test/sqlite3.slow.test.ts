import { existsSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { sqliteStorage } from '@raft/storage-sqlite';
import { expect, it, vi } from 'vitest';
import { driverCases } from './support/driver-cases.js';
import { newPath, openStore, text } from './support/place.js';
import { syncCases } from './support/sync-cases.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  return { ...fs, fdatasync: vi.fn(fs.fdatasync), fdatasyncSync: vi.fn(fs.fdatasyncSync) };
});

driverCases('sqlite3');
syncCases('sqlite3', 'fast');

it('a file cannot be opened by another driver in the same process, even by another name', async () => {
  const store = await openStore({ driver: 'better-sqlite3' });
  const link = join(dirname(store.path), 'link.db');
  symlinkSync(store.path, link);
  for (const path of [store.path, link]) {
    const second = sqliteStorage({ path, driver: 'sqlite3' });
    await expect(second.open()).rejects.toMatchObject({
      code: 'RAFT_STORAGE_UNAVAILABLE',
      retryable: true,
      message: expect.stringContaining(path),
    });
  }
  await store.set(text('a'), text('1'), { sync: true });
});

it('the worker thread cannot be demanded of another driver', async () => {
  const path = newPath();
  await expect(sqliteStorage({ path, driver: 'sqlite3', workerThread: 'always' }).open()).rejects.toMatchObject({
    code: 'RAFT_INVALID_CONFIG',
    message: expect.stringContaining('sqlite3 cannot run in a worker thread'),
  });
  expect(existsSync(path)).toBe(false);
});
