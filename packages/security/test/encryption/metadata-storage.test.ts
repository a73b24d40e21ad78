import { memoryStorage } from '@raft/core';
import { expect, it } from 'vitest';
import { aboveAllKeys, MetadataStorage } from '../../src/encryption/metadata-storage.js';
import { lateStorage } from '../support/late-storage.js';
import { lastKey, text } from '../support/records.js';

async function opened() {
  const storage = lateStorage(memoryStorage());
  await storage.open();
  return { storage, records: new MetadataStorage(storage) };
}

it('metadata and a record share the last key without interference', async () => {
  const { storage, records } = await opened();
  await records.writeMetadata(text('note'));
  expect(await records.get(lastKey)).toBeUndefined();
  await records.batch([{ type: 'set', key: lastKey, value: text('record') }], {});
  await records.writeMetadata(text('another note'));
  expect(`${await records.get(lastKey)}`).toBe('record');
  await records.batch([{ type: 'deleteRange', start: text('a'), end: aboveAllKeys }], {});
  expect(await records.get(lastKey)).toBeUndefined();
  expect(`${await new MetadataStorage(storage).readMetadata()}`).toBe('another note');
});

it('a record written concurrently with the metadata is kept, and so is the metadata', async () => {
  const { storage, records } = await opened();
  const rewritten = records.writeMetadata(text('note'));
  await records.batch([{ type: 'set', key: lastKey, value: text('record') }], {});
  await rewritten;
  expect(`${await records.get(lastKey)}`).toBe('record');
  expect(`${await new MetadataStorage(storage).readMetadata()}`).toBe('note');
});

it('a range limit counts records, not metadata', async () => {
  const { records } = await opened();
  await records.writeMetadata(text('note'));
  await records.batch(
    ['a', 'b'].map((key) => ({ type: 'set', key: text(key), value: text(key) }) as const),
    {},
  );
  const keys = async (options: object): Promise<string[]> =>
    (await records.getRange(text('a'), aboveAllKeys, options)).map(({ key }) => `${Buffer.from(key)}`);
  expect(await keys({ limit: 1, reverse: true })).toEqual(['b']);
  expect(await keys({ limit: 2 })).toEqual(['a', 'b']);
  expect(await keys({ reverse: true })).toEqual(['b', 'a']);
});

it('corrupt metadata is distinguished from none', async () => {
  const { storage, records } = await opened();
  await records.writeMetadata(text('note'));
  const value = Buffer.from((await storage.get(lastKey))!);
  value[value.length - 1]! ^= 1;
  await storage.set(lastKey, value);
  expect(await records.readMetadata()).toBe('damaged');
});
