import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryStorage, RaftError } from '@raft/core';
import { encryptedStorage } from '@raft/security';
import { sqliteStorage } from '@raft/storage-sqlite';
import { describe, expect, it } from 'vitest';
import { Decryptor } from '../../src/encryption/decryptor.js';
import { Encryptor } from '../../src/encryption/encryptor.js';
import { MasterKey } from '../../src/encryption/key.js';
import { Keyring } from '../../src/encryption/keyring.js';
import { temporaryDirectory } from '../support/directory.js';
import { text } from '../support/records.js';

const key = '0f'.repeat(32);

describe('the files of an encrypted store', () => {
  it('contain no plaintext value, while open or after closing', async () => {
    const directory = temporaryDirectory();
    const storage = sqliteStorage({ path: join(directory, 'raft.db') });
    const store = encryptedStorage(storage, { key });
    await store.open();
    const secret = 'the secret of node one';
    const values = [secret, `${'x'.repeat(10_000)}${secret}${'y'.repeat(10_000)}`, secret.repeat(3)];
    await store.batch(values.map((value, n) => ({ type: 'set', key: text(`key-${n}`), value: text(value) })));
    await store.set(text('key-0'), text(`${secret}, changed`), { sync: true });
    const found = (): string[] =>
      readdirSync(directory).flatMap((file) => {
        const content = readFileSync(join(directory, file), 'latin1');
        return ['key-1', secret, secret.slice(0, 8), key].filter((part) => content.includes(part));
      });
    // Record keys are not encrypted: finding them shows that the search works.
    expect(new Set(found())).toEqual(new Set(['key-1']));
    await store.close();
    expect(new Set(found())).toEqual(new Set(['key-1']));
  });
});

describe('an encrypted record', () => {
  const keyring = new Keyring(key, []);

  it('is never the same twice, also after reopening', async () => {
    const storage = memoryStorage();
    const records = new Set<string>();
    for (let opened = 0; opened < 3; opened++) {
      const store = encryptedStorage(storage, { key });
      await store.open();
      for (let n = 0; n < 3; n++) {
        await store.set(text('a'), text('value'));
        records.add(Buffer.from((await storage.get(text('a')))!).toString('hex'));
      }
      await store.close();
    }
    expect(records.size).toBe(9);
  });

  it('gets a new subkey when the nonce counter is exhausted', () => {
    const encryptor = new Encryptor(new MasterKey(key), 2);
    const decryptor = new Decryptor(keyring);
    const records = Array.from({ length: 5 }, (_, n) => encryptor.seal(text('a'), text(`${n}`)));
    const heads = records.map((record) => record.toString('hex', 0, 24));
    // The pair of subkey and counter must never repeat.
    expect(new Set(heads).size).toBe(5);
    expect(new Set(heads.map((head) => head.slice(0, 40))).size).toBe(3);
    expect(records.map((record) => `${decryptor.open(text('a'), record)}`)).toEqual(['0', '1', '2', '3', '4']);
  });

  it('is rejected under another record key, and with any bit flipped', () => {
    const encryptor = new Encryptor(new MasterKey(key));
    const decryptor = new Decryptor(keyring);
    const record = encryptor.seal(text('a'), text('value'));
    expect(decryptor.open(text('b'), record)).toBeUndefined();
    for (let at = 0; at < record.length; at++) {
      const changed = Buffer.from(record);
      changed[at]! ^= 1;
      expect(decryptor.open(text('a'), changed), `byte ${at}`).toBeUndefined();
      expect(decryptor.open(text('a'), record.subarray(0, at)), `${at} bytes`).toBeUndefined();
    }
  });

  it('that was moved is reported by its name', async () => {
    const storage = memoryStorage();
    const store = encryptedStorage(storage, { key });
    await store.open();
    await store.set(text('a'), text('1'));
    await storage.set(text('b'), (await storage.get(text('a')))!);
    await expect(store.get(text('b'))).rejects.toMatchObject({
      code: 'RAFT_STORAGE_CORRUPT',
      fatal: true,
      details: { record: '62' },
    });
    await expect(store.getRange(text('a'), text('c'))).rejects.toThrow(RaftError);
    expect(await store.get(text('a'))).toEqual(Buffer.from('1'));
  });
});
