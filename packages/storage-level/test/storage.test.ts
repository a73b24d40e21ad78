import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { RaftError } from '@raft/core';
import { type LevelStorageOptions, levelStorage } from '@raft/storage-level';
import { ClassicLevel } from 'classic-level';
import { MemoryLevel } from 'memory-level';
import { describe, expect, it, onTestFinished } from 'vitest';
import { levelSubject } from './support/subject.js';

function problemsOf(options: Record<string, unknown>): unknown {
  try {
    // Deliberately not what the type says.
    levelStorage(options as LevelStorageOptions);
    return [];
  } catch (error) {
    expect(error).toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    return RaftError.from(error).details.problems;
  }
}

async function newPath(): Promise<string> {
  const subject = levelSubject('leveldb', () => '');
  const path = await subject.setup();
  onTestFinished(() => subject.teardown(path));
  return path;
}

describe('options', () => {
  it('need a path or a database, not both', () => {
    expect(problemsOf({ path: 'store' })).toEqual([]);
    expect(problemsOf({ database: new MemoryLevel() })).toEqual([]);
    expect(problemsOf({})).toEqual(['path or database: one of the two is required']);
    expect(problemsOf({ path: 'store', database: new MemoryLevel() })).toHaveLength(1);
  });

  it('are reported with all their problems at once', () => {
    expect(problemsOf({ path: ':memory:', engine: 'badger', database: {}, cacheBytes: 1, cache: 2 })).toEqual([
      'path: must be a path, not ":memory:"; for a store in memory use memoryStorage() of @raft/core',
      'engine: must be leveldb or rocksdb',
      'database: must be an abstract-level database',
      'cacheBytes: must be a whole number of bytes from 65536 to 2147483647, not 1',
      'cache: unknown; the options are path, engine, database, sync, cacheBytes, writeBufferBytes, logger',
    ]);
  });
});

describe('a directory', () => {
  it("with another application's database is rejected and left unchanged", async () => {
    const path = await newPath();
    const other = new ClassicLevel(path);
    await other.put('theirs', 'value');
    await other.close();
    await expect(levelStorage({ path }).open()).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    expect(await other.open().then(() => other.keys().all())).toEqual(['theirs']);
    await other.close();
  });

  it('written by a newer version is rejected', async () => {
    const path = await newPath();
    const newer = new ClassicLevel<Buffer, string>(path, { keyEncoding: 'buffer' });
    await newer.put(Buffer.alloc(1025, 0xff), 'raft 2');
    await newer.close();
    await expect(levelStorage({ path }).open()).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  });
});

it('check names a record whose value was changed', async () => {
  const database = new MemoryLevel<Buffer, Buffer>({ keyEncoding: 'buffer', valueEncoding: 'buffer' });
  const store = levelStorage({ database });
  await store.open();
  for (const key of ['a', 'b', 'c']) await store.set(Buffer.from(key), Buffer.from(key));
  expect(await store.check()).toEqual([]);
  await database.put(Buffer.from('b'), Buffer.from('other bytes'));
  expect(await store.check()).toEqual(['the record with key 62 is corrupt: its checksum does not match']);
  await expect(store.get(Buffer.from('b'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  await store.close();
});

it('compact reclaims the space of records that were removed before they reached a table', async () => {
  const path = await newPath();
  const store = levelStorage({ path });
  await store.open();
  await store.set(Buffer.from('a'), randomBytes(1_000_000));
  await store.delete(Buffer.from('a'));
  await store.compact();
  await store.close();
  expect(Math.max(...readdirSync(path).map((name) => statSync(join(path, name)).size))).toBeLessThan(100_000);
});

it('compact leaves the records as they are', async () => {
  const store = levelStorage({ path: await newPath() });
  await store.open();
  await store.set(Buffer.from('a'), Buffer.from('1'));
  await store.compact();
  expect(String(await store.get(Buffer.from('a')))).toBe('1');
  await store.close();
});

it('a database that could not be written when it was opened can be opened again', async () => {
  const database = new MemoryLevel<Buffer, Buffer>({ keyEncoding: 'buffer', valueEncoding: 'buffer' });
  const { batch, close } = database;
  let isFull = true;
  Object.assign(database, {
    batch: (...args: unknown[]) =>
      isFull ? Promise.reject(new Error('no space')) : Reflect.apply(batch as () => unknown, database, args),
    close: () => (isFull ? Promise.reject(new Error('no space, once more')) : close.call(database)),
  });
  await expect(levelStorage({ database }).open()).rejects.toMatchObject({
    message: expect.stringMatching(/: no space\./),
  });
  isFull = false;
  const store = levelStorage({ database });
  await store.open();
  await store.close();
});

it.each(['leveldb', 'rocksdb'] as const)('%s notices that its logs and its sync mark are both gone', async (engine) => {
  const path = await newPath();
  const store = levelStorage({ path, engine });
  // The second start moves the first write into a table.
  for (const key of ['a', 'b']) {
    await store.open();
    await store.set(Buffer.from(key), Buffer.from('1'), { sync: true });
    await store.close();
    rmSync(join(path, 'SYNCED'));
  }
  for (const name of readdirSync(path)) if (name.endsWith('.log')) rmSync(join(path, name));
  await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT', details: { lostWrites: true } });
});
