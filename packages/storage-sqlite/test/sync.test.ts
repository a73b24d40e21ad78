import { fdatasyncSync } from 'node:fs';
import { type Logger, silentLogger } from '@raft/core';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { openStore, text } from './support/place.js';
import { setQuick, syncCases } from './support/sync-cases.js';
import { watchedDriver } from './support/watched-driver.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  return { ...fs, fdatasync: vi.fn(fs.fdatasync), fdatasyncSync: vi.fn(fs.fdatasyncSync) };
});

beforeEach(() => {
  vi.resetAllMocks();
  setQuick(true);
});

const value = text('1');

syncCases('node:sqlite', 'fast');
syncCases('node:sqlite', 'slow');

describe('sync', () => {
  it('comes after the commit', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver });
    vi.mocked(fdatasyncSync).mockImplementationOnce(() => void driver.log.push('sync'));
    const removals = ['a', 'b'].map((key) => ({ type: 'delete', key: text(key) }) as const);
    await store.batch(removals, { sync: true });
    expect(driver.log.slice(-2)).toEqual(['COMMIT', 'sync']);
  });

  it('can be turned off, with a warning', async () => {
    const warnings: string[] = [];
    const logger: Logger = { ...silentLogger, warn: (_, message) => warnings.push(message) };
    const driver = await watchedDriver();
    const store = await openStore({ driver, sync: false, logger });
    expect(store.sync).toBe(false);
    expect(warnings).toEqual([expect.stringContaining('a power cut can lose acknowledged writes')]);
    // The first write also raises the epoch.
    await store.delete(text('a'));
    driver.log.length = 0;
    await store.set(text('a'), value, { sync: true });
    await store.batch([], { sync: true });
    expect(driver.log).toHaveLength(1);
    expect(fdatasyncSync).not.toHaveBeenCalled();
  });
});
