import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type BatchOp, memoryStorage, type Storage } from '@raft/core';
import { type SqliteDriverName, sqliteStorage } from '@raft/storage-sqlite';
import { describe, expect, it } from 'vitest';
import { crashImage, newPath, openStore, text } from './place.js';
import { bound, writeMuch } from './write-much.js';

/** Changes the first occurrence of `content` in a closed file. */
function damage(path: string, content: string): void {
  const bytes = readFileSync(path);
  const at = bytes.indexOf(content);
  expect(at).toBeGreaterThan(0);
  bytes.write('X', at);
  writeFileSync(path, bytes);
}

async function listed(store: Storage, ...question: Parameters<Storage['getRange']>): Promise<string[]> {
  const records = await store.getRange(...question);
  return records.map(({ key, value }) => `${key.join()}=${Buffer.from(value)}`);
}

/** What must hold with every driver. */
export function driverCases(driver: SqliteDriverName): void {
  it(`${driver} can be named`, async () => {
    const store = await openStore({ driver });
    expect(store.driver).toBe(driver);
    await store.close();
    expect(store.driver).toBeUndefined();
  });

  it(`a file that is not a database is reported as corrupt by ${driver}`, async () => {
    const path = newPath();
    writeFileSync(path, 'not a database, but long enough to be looked at as one. '.repeat(100));
    await expect(sqliteStorage({ path, driver }).open()).rejects.toMatchObject({
      code: 'RAFT_STORAGE_CORRUPT',
      fatal: true,
      message: expect.stringContaining(path),
    });
  });

  it(`the write-ahead log stays near its bound with ${driver}`, async () => {
    const store = await openStore({ driver, walCheckpointBytes: bound });
    expect(await writeMuch(store, () => nextTurn())).toBeLessThan(2 * bound);
  });

  it(`the change buffer cannot be seen through ${driver}, also after crashes`, async () => {
    let store = await openStore({ driver });
    const model = memoryStorage();
    await model.open();
    const keyOf = (n: number): Uint8Array => new Uint8Array(1 + (n % 2)).fill(((n * n) % 23) * 11);
    for (let n = 1; n <= 300; n++) {
      const value = text(`${n}`.repeat(n % 31 === 0 ? 600 : n % 3));
      const op: BatchOp = n % 19 === 0 ? { type: 'delete', key: keyOf(n - 1) } : { type: 'set', key: keyOf(n), value };
      await Promise.all([store.batch([op]), model.batch([op])]);
      if (n % 50 === 0) store = await openStore({ driver, path: crashImage(store) });
      for (const options of [{}, { limit: 3 }, { limit: 3, reverse: true }]) {
        const question = [keyOf(n + 1), keyOf(n + 4), options] as const;
        expect(await listed(store, ...question)).toEqual(await listed(model, ...question));
      }
    }
  });

  describe(`check, with ${driver}`, () => {
    it('finds nothing in a sound file', async () => {
      const store = await openStore({ driver });
      for (let n = 0; n < 100; n++) await store.set(text(`k${n}`), new Uint8Array(n * 100).fill(n));
      expect(await store.check()).toEqual([]);
    });

    it('names a record whose value was changed, as reading it does', async () => {
      const store = await openStore({ driver });
      await store.set(text('a'), text('sound'));
      await store.set(text('b'), text('unmistakable'), { sync: true });
      await store.close();
      damage(store.path, 'unmistakable');
      await store.open();
      expect(await store.check()).toEqual(['the record with key 62 is corrupt: its checksum does not match']);
      await expect(store.get(text('b'))).rejects.toMatchObject({
        code: 'RAFT_STORAGE_CORRUPT',
        details: { store: store.path, record: '62' },
      });
      expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('sound'));
    });

    it('reports an interruption, not corruption, when the store is closed', async () => {
      const store = await openStore({ driver });
      for (let n = 0; n < 200; n++) await store.set(text(`k${n}`), text('v'));
      const checking = expect(store.check()).rejects.toThrow('closed during verification');
      await store.close();
      await checking;
    });

    it('is not needed for an index that no longer leads to its record: open finds that', async () => {
      const store = await openStore({ driver });
      await store.set(text('unmistakable'), text('value'), { sync: true });
      await store.close();
      // The key is in the table and in its index; one of the two is changed.
      damage(store.path, 'unmistakable');
      await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    });
  });

  describe(`compact, with ${driver}`, () => {
    it('reclaims the space of removed records, and keeps the rest', async () => {
      const store = await openStore({ driver });
      await store.batch(
        Array.from({ length: 64 }, (_, n) => ({ type: 'set', key: text(`k${n}`), value: new Uint8Array(32 * 1024) })),
      );
      await store.set(text('left'), text('over'));
      await store.batch([{ type: 'deleteRange', start: text('k'), end: text('l') }], { sync: true });
      await store.compact();
      expect(statSync(store.path).size).toBeLessThan(64 * 1024);
      expect(Buffer.from(await store.get(text('left')))).toEqual(Buffer.from('over'));
      await store.close();
      await store.open();
      expect(await store.check()).toEqual([]);
    });
  });
}
