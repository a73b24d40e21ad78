import { checkLibrary } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import type { LevelDatabase } from './database.js';
import type { LevelEngineName, LevelSettings } from './options.js';

type Make = (directory: string, settings: LevelSettings) => Promise<LevelDatabase>;

/** The part of `@nxtedition/rocksdb` that is used; it has no types. */
interface Rocks {
  readonly RocksLevel: new (directory: string, options: object) => LevelDatabase;
}

const libraries: Readonly<Record<LevelEngineName, Make>> = {
  async leveldb(directory, { cacheBytes, writeBufferBytes }) {
    const { ClassicLevel } = await import('classic-level');
    return new ClassicLevel(directory, { cacheSize: cacheBytes, writeBufferSize: writeBufferBytes });
  },
  async rocksdb(directory, { cacheBytes, writeBufferBytes }) {
    // Not a literal: the package is optional, and its types do not exist.
    const name: string = '@nxtedition/rocksdb';
    const { RocksLevel } = ((await import(name)) as { default: Rocks }).default;
    return new RocksLevel(directory, {
      createIfMissing: true,
      cacheSize: cacheBytes,
      // The library has no option for the write buffer: it uses a quarter of the memtable budget.
      compaction: 'level',
      memtableMemoryBudget: 4 * writeBufferBytes,
      walCompression: false,
    });
  },
};

/** The database in a directory, not open yet. Throws `RAFT_INVALID_CONFIG` when its library is not installed. */
export async function makeDatabase(
  directory: string,
  engine: LevelEngineName,
  settings: LevelSettings,
): Promise<LevelDatabase> {
  if (engine === 'rocksdb') checkLibrary('@nxtedition/rocksdb', { from: 12, to: 12 }, import.meta.url);
  try {
    return await libraries[engine](directory, settings);
  } catch (error) {
    const name = engine === 'leveldb' ? 'classic-level' : '@nxtedition/rocksdb';
    throw new RaftError('RAFT_INVALID_CONFIG', `levelStorage: ${name} cannot be loaded: npm install ${name}`, {
      cause: error,
      details: { package: name },
    });
  }
}
