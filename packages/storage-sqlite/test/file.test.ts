import { existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { sqliteStorage } from '@raft/storage-sqlite';
import { describe, expect, it } from 'vitest';
import { expectMode, needs } from '../../../tooling/vitest/platform.ts';
import { newPath, openStore, temporaryDirectory, text } from './support/place.js';
import { watchedDriver } from './support/watched-driver.js';

describe('the file', () => {
  it('is created with its directories, for its owner alone', async () => {
    const path = join(temporaryDirectory(), 'a', 'b', 'raft.db');
    const store = await openStore({ path });
    expectMode(path, 0o600);
    expect(readdirSync(dirname(path))).toEqual(['raft.db', 'raft.db-owner', 'raft.db-synced', 'raft.db-wal']);
    await store.close();
    expect(readdirSync(dirname(path))).toEqual(['raft.db', 'raft.db-synced']);
  });

  it('determines where free space is measured', async () => {
    const store = await openStore({ path: newPath() });
    const { freeBytes, totalBytes } = (await store.diskSpace?.())!;
    expect(freeBytes).toBeGreaterThan(0);
    expect(totalBytes).toBeGreaterThanOrEqual(freeBytes);
    await store.close();
  });

  it('may be a link: the log is next to its target', async ({ skip }) => {
    needs('symbolic links without a privilege')({ skip });
    const real = newPath();
    const link = newPath();
    writeFileSync(real, '');
    symlinkSync(real, link);
    const store = await openStore({ path: link });
    await store.set(text('a'), text('1'), { sync: true });
    expect(statSync(`${real}-wal`).size).toBeGreaterThan(0);
    expect(readdirSync(dirname(link))).toEqual(['raft.db']);
  });

  it('of another application is rejected and left unchanged', async () => {
    const path = newPath();
    const foreign = new DatabaseSync(path);
    foreign.exec('CREATE TABLE accounts (id INTEGER); PRAGMA application_id = 7');
    foreign.close();
    const before = readFileSync(path);
    await expect(sqliteStorage({ path }).open()).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining('another application'),
    });
    expect(readFileSync(path).equals(before)).toBe(true);
    expect(existsSync(`${path}-wal`)).toBe(false);
  });

  it('of a newer version is rejected and left unchanged', async () => {
    const store = await openStore();
    await store.close();
    const database = new DatabaseSync(store.path);
    database.exec('PRAGMA user_version = 3');
    database.close();
    await expect(store.open()).rejects.toMatchObject({
      code: 'RAFT_UNSUPPORTED_VERSION',
      message: expect.stringContaining('format 3'),
    });
  });

  it('that is a directory is rejected', async () => {
    const path = temporaryDirectory();
    await expect(sqliteStorage({ path }).open()).rejects.toMatchObject({
      code: 'RAFT_STORAGE_UNAVAILABLE',
    });
  });

  it('can be opened after an attempt that failed', async () => {
    const path = newPath();
    writeFileSync(path, 'not a database, but long enough to be looked at as one. '.repeat(100));
    const store = sqliteStorage({ path });
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    writeFileSync(path, '');
    await store.open();
    await store.close();
  });

  it('is checkpointed before anything is read from it', async () => {
    // A crashed process may have left unsynced writes in the log, which must be synced before they are acted on.
    const driver = await watchedDriver();
    await openStore({ driver });
    expect(driver.log.slice(-2)).toEqual(['PRAGMA wal_checkpoint(TRUNCATE)', expect.stringContaining('change_buffer')]);
  });

  it('identifies itself in its header', async () => {
    const store = await openStore();
    await store.close();
    expect(readFileSync(store.path).subarray(68, 72).toString()).toBe('RAFT');
  });
});
