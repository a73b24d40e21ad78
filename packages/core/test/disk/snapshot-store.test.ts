import { crc32 } from 'node:zlib';
import { expect, it, vi } from 'vitest';
import { chunkKey, type SnapshotKey } from '../../src/disk/keys.js';
import { SnapshotStore, type StoredSnapshot } from '../../src/disk/snapshot-store.js';
import { memoryStorage, RaftError } from '../../src/index.js';
import { snapshotAt } from '../consensus/harness/index.js';

async function storeOf(...keys: readonly SnapshotKey[]): Promise<SnapshotStore> {
  const storage = memoryStorage();
  await storage.open();
  const store = new SnapshotStore(storage);
  for (const key of keys) {
    for (const [at, text] of ['one', 'two'].entries()) await store.putChunk(key, 3 * at, Buffer.from(text));
  }
  return store;
}

function stored(key: SnapshotKey, text = 'onetwo'): StoredSnapshot {
  return { key, metadata: snapshotAt(key.index, key.term, { size: text.length, checksum: crc32(text) }) };
}

async function textOf(store: SnapshotStore, snapshot: StoredSnapshot): Promise<string> {
  let text = '';
  for await (const chunk of store.stream(snapshot)) text += Buffer.from(chunk).toString();
  return text;
}

const damage = { code: 'RAFT_STORAGE_CORRUPT' };

it('a snapshot of intact chunks that do not belong together is rejected', async () => {
  const key: SnapshotKey = { origin: 'own', index: 5, term: 1 };
  const store = await storeOf(key);
  expect(await textOf(store, stored(key))).toBe('onetwo');
  await expect(textOf(store, stored(key, 'oneTWO'))).rejects.toMatchObject(damage);
});

it('after a crash, the chunks of all snapshots but the latest are removed', async () => {
  const keys = [4, 5, 6].map((index): SnapshotKey => ({ origin: 'own', index, term: 1 }));
  const received: SnapshotKey = { origin: 'received', index: 5, term: 1 };
  const store = await storeOf(...keys, received);
  const kept = keys[1]!;
  await store.removeOthers(stored(kept));
  expect(await textOf(store, stored(kept))).toBe('onetwo');
  for (const key of [keys[0]!, keys[2]!, received]) {
    await expect(textOf(store, stored(key))).rejects.toMatchObject(damage);
  }
});

it('a reader fetches small chunks together, and each once, however its caller divides them', async () => {
  const key: SnapshotKey = { origin: 'own', index: 5, term: 1 };
  const storage = memoryStorage();
  await storage.open();
  const store = new SnapshotStore(storage);
  const text = 'abcdefghijklmnopqrstuvwx';
  for (let at = 0; at < text.length; at += 3) await store.putChunk(key, at, Buffer.from(text.slice(at, at + 3)));
  const getRange = vi.spyOn(storage, 'getRange');
  const read = store.reader(stored(key, text), 12);
  for (const [at, letter] of [...text].entries()) expect(String(await read(at))[0]).toBe(letter);
  expect(getRange.mock.settledResults.map(({ value }) => value.length)).toEqual([4, 4]);
  // A send that resumes goes back, even into the middle of a chunk.
  expect(String(await read(4))).toBe('ef');
  await expect(read(text.length)).rejects.toMatchObject(damage);
});

it('a corrupt chunk does not keep a reader from those before it, in a storage with its own checksums', async () => {
  const key: SnapshotKey = { origin: 'own', index: 5, term: 1 };
  const storage = memoryStorage();
  await storage.open();
  const store = new SnapshotStore(storage);
  for (const [at, text] of ['one', 'two'].entries()) await store.putChunk(key, 3 * at, Buffer.from(text));
  const getRange = storage.getRange.bind(storage);
  storage.getRange = async (...args) => {
    const records = await getRange(...args);
    if (!records.some(({ value }) => Buffer.from(value).includes('two'))) return records;
    throw new RaftError('RAFT_STORAGE_CORRUPT', 'a record fails its checksum');
  };
  const chunks = store.stream(stored(key));
  expect(String((await chunks.next()).value)).toBe('one');
  await expect(chunks.next()).rejects.toMatchObject(damage);
});

it('a snapshot is read from a storage whose getRange returns no promise', async () => {
  const key: SnapshotKey = { origin: 'own', index: 5, term: 1 };
  const storage = memoryStorage();
  await storage.open();
  const store = new SnapshotStore(storage);
  await store.putChunk(key, 0, Buffer.from('one'));
  const records = await storage.getRange(chunkKey(key, 0), chunkKey(key, 1));
  storage.getRange = () => records;
  expect(String(await store.reader(stored(key), 16)(0))).toBe('one');
});
