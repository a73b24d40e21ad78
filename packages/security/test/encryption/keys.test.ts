import { memoryStorage, type Storage } from '@raft/core';
import { type EncryptedStorageOptions, encryptedStorage, encryptionKeyId } from '@raft/security';
import { parseEncryptionKey } from '@raft/security/internal';
import { describe, expect, it } from 'vitest';
import { contentsOf, lastKey, text } from '../support/records.js';
import { watchedStorage } from '../support/watched-storage.js';

const [first, second, third] = ['01', '02', '03'].map((byte) => byte.repeat(32)) as [string, string, string];

/** A storage in which `first` has encrypted a record. */
async function encrypted(): Promise<Storage> {
  const storage = memoryStorage();
  const store = encryptedStorage(storage, { key: first });
  await store.open();
  await store.set(text('a'), text('1'));
  await store.close();
  return storage;
}

/** The error that opening rejects with, after which nothing was written and the storage is closed. */
async function rejection(storage: Storage, options: EncryptedStorageOptions): Promise<unknown> {
  const watched = watchedStorage(storage);
  const error = await encryptedStorage(watched, options)
    .open()
    .catch((reason: unknown) => reason);
  expect(watched.writes).toBe(0);
  await storage.open();
  await storage.close();
  return error;
}

describe('an encryption key', () => {
  const bytes = Buffer.from('00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff', 'hex');

  it.each([
    bytes.toString('hex'),
    bytes.toString('hex').toUpperCase(),
    bytes.toString('base64'),
    bytes.toString('base64url'),
    `${bytes.toString('base64')}\n`,
  ])('is read from %j', (written) => {
    expect(parseEncryptionKey(written)).toEqual(bytes);
  });

  it.each([
    ['', 'it is empty'],
    ['correct horse battery staple', 'it is neither base64 nor hex'],
    [bytes.subarray(1).toString('base64'), 'it has 31 bytes as base64, and must have 32'],
    [bytes.subarray(1).toString('hex'), 'it has 46 bytes as base64, and must have 32'],
  ])('is not read from %j, and the error does not show it', (written, message) => {
    expect(() => parseEncryptionKey(written)).toThrow(message);
    expect(() => parseEncryptionKey(written)).toThrow('openssl rand -base64 32');
    if (written !== '') expect(() => parseEncryptionKey(written)).not.toThrow(written);
  });

  it('must have 32 bytes', () => {
    expect(() => encryptedStorage(memoryStorage(), { key: new Uint8Array(16) })).toThrow('must be 32 bytes');
  });

  it('has an id that is the same for all ways to write it', () => {
    expect(encryptionKeyId(bytes)).toMatch(/^[0-9a-f]{8}$/);
    expect(encryptionKeyId(bytes.toString('base64'))).toBe(encryptionKeyId(bytes));
    expect(encryptionKeyId(first)).not.toBe(encryptionKeyId(second));
  });
});

describe('a store with records', () => {
  it('rejects another key before anything is written, and names both', async () => {
    expect(await rejection(await encrypted(), { key: second })).toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      fatal: true,
      message: expect.stringMatching(
        `encrypted with key ${encryptionKeyId(first)}, but given was ${encryptionKeyId(second)}\\. Nothing was changed`,
      ),
    });
  });

  it('rejects when one of several keys is missing', async () => {
    const storage = await encrypted();
    const store = encryptedStorage(storage, { key: second, previousKeys: [first], rekeyOnOpen: false });
    await store.open();
    await store.close();
    for (const key of [first, second, third]) {
      expect(await rejection(storage, { key })).toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    }
  });

  it('is read with a previous key, and says which keys it needs', async () => {
    const store = encryptedStorage(await encrypted(), {
      key: second,
      previousKeys: [third, first],
      rekeyOnOpen: false,
    });
    expect(store.keyIds).toEqual([]);
    await store.open();
    expect(store.keyIds).toEqual([second, first].map(encryptionKeyId));
    await store.set(text('b'), text('2'));
    expect(await contentsOf(store)).toEqual({ a: '1', b: '2' });
  });

  it.each([['a'], ['\xff'.repeat(1024)]])('is rejected when they are unencrypted', async (key) => {
    const storage = memoryStorage();
    await storage.open();
    await storage.set(Buffer.from(key, 'latin1'), text('1'));
    await storage.close();
    expect(await rejection(storage, { key: first })).toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining("records without encryption. Nothing was changed. Add 'none' to previousKeys"),
    });
  });

  it('is read by every later version', async () => {
    // Written by the first release. If this fails, the format has changed, and the old one must stay readable.
    const record = 'a4c3b1035933037c2c28c9c4470668bedb97d2da00000000e4f78202c89ab4c922a8d42ebdc7739b10ec0517d7';
    const note = '524e5445dc5fa0c400000038';
    const list = '{"format":1,"keys":["a4c3b103a3d70fa27881d3b65d678281"]}';
    const storage = memoryStorage();
    await storage.open();
    await storage.set(text('a'), Buffer.from(record, 'hex'));
    await storage.set(lastKey, Buffer.concat([Buffer.from(note, 'hex'), text(list)]));
    await storage.close();
    const store = encryptedStorage(storage, { key: first });
    await store.open();
    expect(await contentsOf(store)).toEqual({ a: 'value' });
  });
});
