import { closeSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type LmdbStorage, lmdbStorage } from '@raft/storage-lmdb';
import { tryLock } from 'fs-native-extensions';
import { open } from 'lmdb';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lmdbSubject } from './support/subject.js';

const corrupt = { code: 'RAFT_STORAGE_CORRUPT' };

/** Closed, after 7 transactions: the one that created it, and six writes. */
async function written(): Promise<LmdbStorage> {
  const subject = lmdbSubject(() => '');
  const store = lmdbStorage({ path: await subject.setup() });
  onTestFinished(() => store.close().then(() => subject.teardown(store.path)));
  await store.open();
  for (let n = 0; n < 6; n++) await store.set(Buffer.from(`key ${n}.`), Buffer.from('value'), { sync: true });
  await store.close();
  return store;
}

function flip(path: string, positions: readonly number[], bits: number): void {
  const bytes = readFileSync(path);
  for (const at of positions) bytes[at]! ^= bits;
  writeFileSync(path, bytes);
}

/** Every position of the last byte of `text`; old pages hold copies too. */
function positionsOf(path: string, text: string): number[] {
  const found = readFileSync(path, 'latin1').matchAll(new RegExp(text, 'g'));
  return Array.from(found, ({ index }) => index + text.length - 1);
}

/** Where a meta page has its transaction. */
const transactionAt = (slot: number): number => slot * 4_096 + 152;

describe.each([true, false])('a meta page (sync mark: %s)', (hasMark) => {
  it('that makes LMDB fall back to the previous transaction is a loss, until that is accepted', async () => {
    const store = await written();
    if (!hasMark) rmSync(`${store.path}-synced`);
    flip(store.path, [transactionAt(1)], 2);
    await expect(store.open()).rejects.toMatchObject({ ...corrupt, details: { lostWrites: true } });
    await store.openDamaged?.();
    await store.acceptLoss?.();
    await store.close();
    await store.open();
    expect(await store.getRange(Buffer.from('a'), Buffer.from('z'))).toHaveLength(5);
  });

  it('that is the older one, and claims to be newer, is corrupt', async () => {
    const store = await written();
    if (!hasMark) rmSync(`${store.path}-synced`);
    flip(store.path, [transactionAt(0)], 8);
    await expect(store.open()).rejects.toMatchObject(corrupt);
  });
});

it('a flipped bit in a key is reported, although the order of the keys is still right', async () => {
  const store = await written();
  flip(store.path, positionsOf(store.path, 'key 3.'), 1);
  await expect(store.open()).rejects.toMatchObject(corrupt);
});

it('a flipped bit in the format marker is corruption; a newer format is not', async () => {
  const store = await written();
  const positions = positionsOf(store.path, 'raft 1');
  flip(store.path, positions, 2);
  await expect(store.open()).rejects.toMatchObject(corrupt);
  flip(store.path, positions, 2);
  const newer = open({ path: store.path, noSubdir: true, overlappingSync: false });
  newer.openDB({ name: 'raft 3' });
  await newer.close();
  await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
});

it('writes that change nothing, and a compaction that the sync mark has missed, are no loss', async () => {
  const store = await written();
  await store.open();
  await store.delete(Buffer.from('not there'), { sync: true });
  const mark = readFileSync(`${store.path}-synced`);
  await store.compact();
  await store.close();
  writeFileSync(`${store.path}-synced`, mark);
  await store.open();
  expect(await store.getRange(Buffer.from('a'), Buffer.from('z'))).toHaveLength(6);
});

it.each(['-owner', ''])(
  'a process that has locked the file with the suffix "%s" keeps the store out',
  async (suffix) => {
    const store = await written();
    const descriptor = openSync(`${store.path}${suffix}`, 'r+');
    expect(tryLock(descriptor)).toBe(true);
    await expect(store.open()).rejects.toThrow('in use');
    closeSync(descriptor);
    await store.open();
    const other = openSync(`${store.path}${suffix}`, 'r+');
    expect(tryLock(other)).toBe(false);
    closeSync(other);
  },
);
