import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { RaftError } from '@raft/core';
import { type LmdbStorageOptions, lmdbStorage } from '@raft/storage-lmdb';
import { open } from 'lmdb';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lmdbSubject } from './support/subject.js';

async function newPath(): Promise<string> {
  const subject = lmdbSubject(() => '');
  const path = await subject.setup();
  onTestFinished(() => subject.teardown(path));
  return path;
}

const text = (content: string): Uint8Array => new TextEncoder().encode(content);

it('options are reported with all their problems at once', () => {
  try {
    // Deliberately not what the type says.
    lmdbStorage({ sync: 'no', mapSizeBytes: 1, mapSize: 2 } as unknown as LmdbStorageOptions);
    expect.unreachable();
  } catch (error) {
    expect(RaftError.from(error).details.problems).toEqual([
      'path: required, the name of the database file',
      'sync: must be true or false',
      'mapSizeBytes: must be a whole number of bytes from 1048576 to 9007199254740991, not 1',
      'mapSize: unknown; the options are path, sync, mapSizeBytes, logger',
    ]);
  }
});

it('the map grows with the data', async () => {
  const store = lmdbStorage({ path: await newPath(), mapSizeBytes: 1024 * 1024 });
  await store.open();
  for (let n = 0; n < 64; n++) await store.set(text(`k${n}`), new Uint8Array(256 * 1024).fill(n));
  expect((await store.get(text('k63')))?.[0]).toBe(63);
  expect(await store.check()).toEqual([]);
  await store.close();
});

it('reuses the space of removed records, even with readers', async () => {
  const store = lmdbStorage({ path: await newPath() });
  await store.open();
  const value = new Uint8Array(64 * 1024);
  for (let n = 0; n < 300; n++) {
    await store.batch([
      { type: 'set', key: text(`k${n}`), value },
      { type: 'delete', key: text(`k${n - 4}`) },
    ]);
    await store.getRange(text('k'), text('l'));
  }
  expect(statSync(store.path).size).toBeLessThan(2 * 1024 * 1024);
  await store.close();
});

describe('compact', () => {
  it('reclaims the space of removed records, keeps the rest, and keeps the lock', async () => {
    const store = lmdbStorage({ path: await newPath() });
    await store.open();
    for (let n = 0; n < 64; n++) await store.set(text(`k${n}`), new Uint8Array(32 * 1024));
    await store.set(text('left'), text('over'));
    await store.batch([{ type: 'deleteRange', start: text('k'), end: text('l') }]);
    await store.compact();
    expect(statSync(store.path).size).toBeLessThan(64 * 1024);
    await expect(lmdbStorage({ path: store.path }).open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_UNAVAILABLE' });
    await store.set(text('more'), text('1'), { sync: true });
    await store.close();
    await store.open();
    expect((await store.getRange(text('a'), text('z'))).map(({ value }) => `${Buffer.from(value)}`)).toEqual([
      'over',
      '1',
    ]);
    await store.close();
  });
});

describe('a file', () => {
  it('of another application is rejected and left unchanged', async () => {
    const path = await newPath();
    const other = open<string, string>({ path, noSubdir: true });
    await other.put('theirs', 'value');
    await other.close();
    const before = readFileSync(path);
    await expect(lmdbStorage({ path }).open()).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    expect(readFileSync(path).equals(before)).toBe(true);
  });

  it('that is not a database is rejected and left unchanged', async () => {
    const path = await newPath();
    writeFileSync(path, 'not a database, but long enough to be looked at as one. '.repeat(200));
    const before = readFileSync(path);
    await expect(lmdbStorage({ path }).open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    expect(readFileSync(path).equals(before)).toBe(true);
  });

  it('in which a corrupt page hides records is rejected', async () => {
    const store = lmdbStorage({ path: await newPath() });
    await store.open();
    const records = Array.from({ length: 2_000 }, (_, n) => ({
      type: 'set' as const,
      key: text(`k${String(n).padStart(6, '0')}`),
      value: new Uint8Array(64),
    }));
    await store.batch(records, { sync: true });
    await store.close();
    const bytes = readFileSync(store.path);
    // The end of a leaf's list of records, two bytes each, in its header (LMDB's mp_lower): ten fewer.
    const lower = (bytes.indexOf('k001000') & ~4095) + 20;
    bytes.writeUInt16LE(bytes.readUInt16LE(lower) - 20, lower);
    writeFileSync(store.path, bytes);
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });
});
