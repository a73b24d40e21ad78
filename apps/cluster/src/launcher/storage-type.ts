import { createRequire } from 'node:module';
import { storeTypesIn } from '@raft/core/storage';

/**
 * The storage of a node with its data in `folder`: that of existing data, or else SQLite if a driver is there. On Node 20 the
 * driver may have to be compiled, which the first start should not wait for; LevelDB comes prebuilt.
 */
export function storageTypeFor(folder: string): 'sqlite' | 'level' {
  const [existing] = storeTypesIn(folder);
  if (existing === 'sqlite' || existing === 'level') return existing;
  return hasSqliteDriver() ? 'sqlite' : 'level';
}

function hasSqliteDriver(): boolean {
  if (process.getBuiltinModule('node:sqlite') !== undefined) return true;
  try {
    const Database: new (path: string) => { close(): void } = createRequire(import.meta.url)('better-sqlite3');
    new Database(':memory:').close();
    return true;
  } catch {
    return false;
  }
}
