import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type SqliteStorage, sqliteStorage } from '@raft/storage-sqlite';
import Database from 'better-sqlite3';
import { describe, expect, it, onTestFinished } from 'vitest';
import { newPath, openStore, text } from './support/place.js';

const frameBytes = 24 + 4_096;
const lostWrites = { code: 'RAFT_STORAGE_CORRUPT', details: { lostWrites: true } };

async function write(store: SqliteStorage, count: number, sync = true): Promise<void> {
  for (let n = 0; n < count; n++) await store.set(text(`${sync} ${n}`), text('value'), { sync });
}

/** A store, not open, over what a kill would leave of `store` now. */
function killed(store: SqliteStorage): SqliteStorage {
  const path = newPath();
  cpSync(dirname(store.path), dirname(path), { recursive: true });
  const copy = sqliteStorage({ path, driver: 'better-sqlite3' });
  onTestFinished(() => copy.close());
  return copy;
}

async function killedAfter(synced: number, unsynced = 0): Promise<SqliteStorage> {
  const store = await openStore();
  await write(store, synced);
  await write(store, unsynced, false);
  return killed(store);
}

function change(file: string, edit: (bytes: Buffer) => void): void {
  const bytes = readFileSync(file);
  edit(bytes);
  writeFileSync(file, bytes);
}

/** `at` counts from the end when it is negative. */
const flip = (file: string, at: number, bits = 1): void =>
  change(file, (bytes) => bytes.writeUInt8(bytes.at(at)! ^ bits, at < 0 ? bytes.length + at : at));

const countIn = async (store: SqliteStorage): Promise<number> => (await store.getRange(text('a'), text('z'))).length;

describe('a corrupt write-ahead log', () => {
  it('is reported without a change to any file, and kept when the rest is opened', async () => {
    const store = await killedAfter(10);
    flip(`${store.path}-wal`, -100);
    const log = readFileSync(`${store.path}-wal`);
    await expect(store.open()).rejects.toMatchObject(lostWrites);
    expect(readFileSync(`${store.path}-wal`).equals(log)).toBe(true);
    await store.openDamaged?.();
    expect(await countIn(store)).toBe(9);
    const copy = readdirSync(dirname(store.path)).find((name) => name.startsWith('raft.db-wal.corrupt-'));
    expect(readFileSync(`${dirname(store.path)}/${copy}`).equals(log)).toBe(true);
  });

  it('is noticed in the last synced frame, whatever the sizes of the commits before', async () => {
    const store = await openStore();
    // A negative size is a write without a sync.
    const sizes = [10, 30_000, 30_000, 10, -30_000, 30_000, 90_000, 26_000, -10, -10, 10, 5_000, 9_000, 200_000, 10];
    for (const [n, size] of sizes.entries()) {
      await store.set(text(`key ${n}`), Buffer.alloc(Math.abs(size), n), { sync: size > 0 });
      if (size < 0) continue;
      const intact = killed(store);
      const corrupt = killed(store);
      await intact.open();
      expect(await countIn(intact)).toBe(n + 1);
      flip(`${corrupt.path}-wal`, -100);
      await expect(corrupt.open()).rejects.toMatchObject(lostWrites);
    }
  });

  it('is noticed in each of many small writes, of which some fill a page and some change nothing', async () => {
    const store = await openStore();
    for (let n = 0; n < 24; n++) {
      // The second of two equal large values writes no frame.
      const [key, bytes] = n === 11 || n === 12 ? ['large', 2_000] : [`key ${n}`, 900];
      await store.set(text(key), Buffer.alloc(bytes, 1), { sync: true });
      const intact = killed(store);
      const truncated = killed(store);
      await intact.open();
      expect(await intact.get(text(key))).toHaveLength(bytes);
      truncateSync(`${truncated.path}-wal`, statSync(`${truncated.path}-wal`).size - frameBytes);
      await expect(truncated.open()).rejects.toMatchObject(lostWrites);
    }
  });

  it.each([5, 17, 5 * frameBytes])('is reported without a sync mark too, with a flipped bit at %i', async (at) => {
    const store = await killedAfter(10);
    rmSync(`${store.path}-synced`);
    flip(`${store.path}-wal`, at);
    await expect(store.open()).rejects.toMatchObject(lostWrites);
  });

  it('is not replayed over a database that a checkpoint has made newer', async () => {
    const original = await openStore({ walCheckpointBytes: 65_536 });
    await write(original, 8);
    await new Promise(setImmediate);
    const store = killed(original);
    flip(`${store.path}-wal`, 5 * frameBytes);
    await store.openDamaged?.();
    expect(await countIn(store)).toBe(8);
  });

  it('is noticed when it is removed after several checkpoints', async () => {
    const original = await openStore({ walCheckpointBytes: 65_536 });
    await write(original, 70);
    await new Promise(setImmediate);
    await write(original, 1);
    const store = killed(original);
    rmSync(`${store.path}-wal`);
    await expect(store.open()).rejects.toMatchObject(lostWrites);
  });
});

describe('the database file without its log and sync mark', () => {
  /** A store over a copy of the database file only. */
  function alone({ path: original }: SqliteStorage): SqliteStorage {
    const path = newPath();
    cpSync(original, path);
    const copy = sqliteStorage({ path, driver: 'better-sqlite3' });
    onTestFinished(() => copy.close());
    return copy;
  }

  it.each<[string, (store: SqliteStorage) => Promise<unknown>]>([
    ['in a new store', async () => {}],
    ['after a restart', (store) => store.close().then(() => store.open())],
    ['after checkpoints', (store) => write(store, 70).then(() => new Promise(setImmediate))],
    ['after a compaction', (store) => write(store, 3).then(() => store.compact())],
  ])('is rejected, each time, if a write was synced %s', async (_, prepare) => {
    const original = await openStore({ walCheckpointBytes: 65_536 });
    await prepare(original);
    await original.set(text('last'), text('value'), { sync: true });
    const copy = alone(original);
    await expect(copy.open()).rejects.toMatchObject(lostWrites);
    await expect(copy.open()).rejects.toThrow('mount the whole directory');
  });

  it('opens normally only once the loss is accepted', async () => {
    const store = alone(await killedAfter(3));
    await store.openDamaged?.();
    await store.close();
    await expect(store.open()).rejects.toMatchObject(lostWrites);
    await store.openDamaged?.();
    await store.acceptLoss?.();
    await store.close();
    await alone(store).open();
  });

  it.each<[string, (store: SqliteStorage) => unknown]>([
    ['the store', (store) => store.open().then(() => store.close())],
    ['another program', (store) => new Database(store.path).exec('SELECT * FROM kv').close()],
  ])('opens after %s has recovered the log', async (_, recover) => {
    const store = await killedAfter(3);
    await recover(store);
    const copy = alone(store);
    await copy.open();
    expect(await countIn(copy)).toBe(3);
  });

  it("opens if it is SQLite's backup of a store that was killed", async () => {
    const path = newPath();
    const database = new Database((await killedAfter(3)).path, { readonly: true });
    await database.backup(path).finally(() => database.close());
    expect(await countIn(await openStore({ path }))).toBe(3);
  });
});

describe('no loss is reported', () => {
  it.each([true, false])('for a block of unsynced writes that a power cut has left out (mark: %s)', async (hasMark) => {
    const store = await killedAfter(3, 8);
    if (!hasMark) rmSync(`${store.path}-synced`);
    change(`${store.path}-wal`, (log) => log.fill(0, 7 * 4_096, 8 * 4_096));
    await store.open();
    expect(await countIn(store)).toBeGreaterThanOrEqual(3);
  });

  it('after a program that knows no sync mark has recovered the log, and written more', async () => {
    const store = await killedAfter(10);
    new Database(store.path).exec('VACUUM').close();
    await store.open();
    expect(await countIn(store)).toBe(10);
  });

  it('for the database file alone of a store that was closed', async () => {
    const store = await openStore();
    await write(store, 3);
    await store.close();
    const path = newPath();
    cpSync(store.path, path);
    expect(await countIn(await openStore({ path }))).toBe(3);
  });
});

describe('the database file', () => {
  it('that is gone is reported with the files to move aside, and then the store starts empty', async () => {
    const store = await killedAfter(3);
    rmSync(store.path);
    await expect(store.open()).rejects.toThrow(`also move aside: ${store.path}-wal, ${store.path}-synced`);
    for (const suffix of ['-wal', '-synced']) rmSync(`${store.path}${suffix}`);
    await store.open();
    expect(await countIn(store)).toBe(0);
  });

  it('stays locked by another connection of this process after the store was rejected', async () => {
    const store = await killedAfter(1);
    const holder = new Database(store.path).exec('PRAGMA locking_mode = EXCLUSIVE; SELECT * FROM kv');
    onTestFinished(() => void holder.close());
    await expect(store.open()).rejects.toThrow('in use');
    const read = "new (require('better-sqlite3'))(process.argv[1], { timeout: 0 }).exec('SELECT * FROM kv')";
    const options = { cwd: new URL('.', import.meta.url), encoding: 'utf8' } as const;
    expect(spawnSync(process.execPath, ['-e', read, store.path], options).stderr).toContain('database is locked');
  });

  it('of one byte is not mistaken for a new one', async () => {
    const store = await openStore();
    await store.close();
    truncateSync(store.path, 1);
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });

  it.each([
    ['format number', 63, 1],
    ['format number', 63, 2],
    ['format number', 61, 8],
    ['application id', 69, 1],
  ])('with a flipped bit in its %s is corrupt (byte %i, bits %i)', async (_, at, bits) => {
    const store = await openStore();
    await store.close();
    flip(store.path, at, bits);
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });

  it('that a newer version has migrated is not called corrupt', async () => {
    const store = await openStore();
    await store.close();
    new Database(store.path).exec('PRAGMA user_version = 3').close();
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  });
});
