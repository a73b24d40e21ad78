import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Config, createNode, createStorage, type StorageConfig } from '@raft/config';
import { levelStorage } from '@raft/storage-level';
import { lmdbStorage } from '@raft/storage-lmdb';
import { sqliteStorage } from '@raft/storage-sqlite';
import { expect, it } from 'vitest';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { compactionOf } from '../src/node/storage.js';
import { besideOthers as env } from './support/environment.js';
import { temporaryDirectory } from './support/files.js';

const embedded = ['sqlite', 'level', 'rocksdb', 'lmdb'] as const;
const key = Buffer.from('key');
const value = Buffer.from('value');

const configOf = (storage: StorageConfig): Config => ({
  node_id: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  transport: { type: 'memory' },
  storage,
});

async function directoryOf(type: (typeof embedded)[number]): Promise<string> {
  const path = temporaryDirectory();
  const { storage } = await createStorage(configOf({ type, path }), { env });
  await storage.open();
  await storage.set(key, value, { sync: true });
  await storage.close();
  return path;
}

const filesIn = (path: string): string[][] =>
  readdirSync(path).map((name) => [name, readFileSync(join(path, name), 'base64')]);

it.each(embedded)('data of type %s are rejected under every other type, and left as they are', async (found) => {
  const path = await directoryOf(found);
  const before = filesIn(path);
  const message = expect.stringContaining(`holds data of type ${found}.`);
  for (const type of [...embedded, 'postgres', 'memory'] as const) {
    if (type === found) continue;
    const config = configOf({
      type,
      path,
      ...(type === 'postgres' && { postgres: { dsn: 'postgres://localhost/x' } }),
    });
    const rejection = { code: 'RAFT_INVALID_CONFIG', message };
    await expect(createNode(config, { env, stateMachine: new Sum() })).rejects.toMatchObject(rejection);
    await expect(createStorage(config, { env, existing: true })).rejects.toMatchObject(rejection);
  }
  expect(filesIn(path)).toEqual(before);
});

it.each(embedded)(
  'a store that is pointed at the data of %s names them, and leaves them as they are',
  async (found) => {
    const directory = await directoryOf(found);
    const before = filesIn(directory);
    const file = { sqlite: 'raft.db', lmdb: 'raft.lmdb', level: '', rocksdb: '' }[found];
    for (const path of [directory, join(directory, file)]) {
      const stores = {
        sqlite: sqliteStorage({ path }),
        lmdb: lmdbStorage({ path }),
        level: levelStorage({ path }),
        rocksdb: levelStorage({ path, engine: 'rocksdb' }),
      };
      for (const type of embedded.filter((other) => other !== found)) {
        await expect(stores[type].open()).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG', details: { found } });
      }
    }
    expect(filesIn(directory)).toEqual(before);
  },
);

it('lost writes reach the node through encryption and compact_on_start', async () => {
  const path = temporaryDirectory();
  const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32) };
  const source = { ...configOf({ type: 'level', path, compact_on_start: true }), security };
  const { storage, config } = await createStorage(source, { env });
  await storage.open();
  await storage.set(key, value, { sync: true });
  await storage.close();
  rmSync(join(path, readdirSync(path).find((name) => name.endsWith('.log')) ?? ''));
  await compactionOf(storage, config)[0]?.start?.();
  await expect(storage.open()).rejects.toMatchObject({ details: { lostWrites: true } });
  await storage.openDamaged?.();
  await storage.acceptLoss?.();
  await storage.close();
  await storage.open();
  expect(await storage.get(key)).toBeUndefined();
  await storage.close();
});
