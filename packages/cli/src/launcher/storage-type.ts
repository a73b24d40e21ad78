import { createRequire, isBuiltin } from 'node:module';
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
  if (isBuiltin('node:sqlite')) return true;
  // The drivers are peers of the storage, so they are looked for where it would.
  const require = createRequire(createRequire(import.meta.url).resolve('@raft/storage-sqlite/package.json'));
  // better-sqlite3 13 would crash Node 20. It is left to the storage, which says so.
  const probes = [
    () =>
      Number.parseInt(require('better-sqlite3/package.json').version, 10) > 12 ||
      new (require('better-sqlite3'))(':memory:').close(),
    () => require('sqlite3'),
  ];
  return probes.some((probe) => {
    try {
      probe();
      return true;
    } catch {
      return false;
    }
  });
}
