import { copyFileSync, statSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import type { BatchOp } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { crashImage, newPath, openStore, text } from './support/place.js';
import { sqliteError, watchedDriver } from './support/watched-driver.js';

const set = (key: string, value: string): BatchOp => ({ type: 'set', key: text(key), value: text(value) });

function withFile<T>(path: string, use: (file: DatabaseSync) => T): T {
  const file = new DatabaseSync(path);
  try {
    return use(file);
  } finally {
    file.close();
  }
}

const rowsOf = (path: string, table: string): number =>
  withFile(path, (file) => file.prepare(`SELECT 1 FROM ${table}`).all().length);

describe('the change buffer', () => {
  it('makes a lone log entry cost less than two pages, merges included', async () => {
    const store = await openStore({ walCheckpointBytes: 64 * 1024 * 1024 });
    const writes = 1_000;
    for (let n = writes; n < 2 * writes; n++) await store.batch([set(`l${n}`, 'x'.repeat(300)), set('m', `${n}`)]);
    expect(statSync(`${store.path}-wal`).size / writes).toBeLessThan(2 * 4096);
    expect(rowsOf(crashImage(store), 'change_buffer')).toBeLessThanOrEqual(256);
  });

  it('shares no buffers with its callers', async () => {
    const store = await openStore();
    const value = text('kept');
    await store.set(text('a'), value);
    value.fill(0);
    (await store.get(text('a')))!.fill(0);
    expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('kept'));
  });

  it('is empty in a file that was closed', async () => {
    const store = await openStore();
    await store.batch([set('a', '1')]);
    await store.close();
    expect([rowsOf(store.path, 'kv'), rowsOf(store.path, 'change_buffer')]).toEqual([1, 0]);
  });

  it('is empty in what a checkpoint moves into the file', async () => {
    const store = await openStore({ walCheckpointBytes: 65_536 });
    for (let n = 0; n < 40; n++) await store.batch([set(`${n}`, '1')]);
    const withoutLog = newPath();
    copyFileSync(store.path, withoutLog);
    expect(rowsOf(withoutLog, 'kv')).toBeGreaterThan(0);
    expect(rowsOf(withoutLog, 'change_buffer')).toBe(0);
  });

  it('keeps what was acknowledged, and no more, when the disk is too full to merge it', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver });
    await store.batch([set('a', 'kept')]);
    driver.before = (sql) => {
      if (sql.startsWith('INSERT')) throw sqliteError('SQLITE_FULL');
    };
    await expect(store.batch([set('a', 'refused')])).rejects.toThrow('the disk is full');
    expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('kept'));
    await store.close();
    await store.open();
    expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('kept'));
  });

  it.each(['zeroblob(length(batch))', 'substr(batch, 2)', "x''"])('is rejected with %s for a batch', async (damage) => {
    const store = await openStore();
    await store.batch([set('a', '1')]);
    const path = crashImage(store);
    withFile(path, (file) => file.exec(`UPDATE change_buffer SET batch = ${damage}`));
    await expect(openStore({ path })).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });

  it('is added to a file of format 1, which older versions then reject', async () => {
    const store = await openStore();
    await store.batch([set('a', '1')]);
    await store.close();
    withFile(store.path, (file) => file.exec('DROP TABLE change_buffer; PRAGMA user_version = 1'));
    await store.open();
    await store.batch([set('b', '2')]);
    expect(await store.getRange(text('a'), text('c'))).toHaveLength(2);
    expect(withFile(crashImage(store), (file) => file.prepare('PRAGMA user_version').get().user_version)).toBe(2);
  });
});
