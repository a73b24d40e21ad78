import type { StoreErrors } from '@raft/core/storage';
import { type Database, open, type RootDatabase } from 'lmdb';
import type { LmdbSettings } from './options.js';

/** The file, mapped into memory. It holds one database, which has its format as its name. */
export type Environment = RootDatabase<undefined, Buffer>;

export type Records = Database<Buffer, Buffer>;

const name = 'raft 1';

/** Maps the file. Does not write to one that is there. */
export function openEnvironment(path: string, { sync, mapSizeBytes }: LmdbSettings): Environment {
  const environment: Environment = open({
    path,
    noSubdir: true,
    keyEncoding: 'binary',
    maxDbs: 1,
    mapSize: mapSizeBytes,
    // One process with one reader at a time; there is room for those that died.
    maxReaders: 16,
    // Each commit syncs its pages, and then the page that makes them count.
    overlappingSync: false,
    noSync: !sync,
  });
  // Pages that a dead process was reading would never be used again.
  environment.readerCheck();
  return environment;
}

/** Opens the records, or creates a place for them. Refuses a file that is not ours. */
export function openRecords(environment: Environment, errors: StoreErrors): Records {
  // LMDB ends them as C does.
  const names = [...environment.getKeys()].map((key) => String(key).replace('\0', ''));
  const other = names.find((found) => found !== name);
  const version = /^raft (\d+)$/.exec(other ?? '')?.[1];
  if (version !== undefined) throw errors.tooNew(Number(version));
  if (other !== undefined) throw errors.foreign('this is the database of another application');
  const records: Records = environment.openDB({
    name,
    encoding: 'binary',
    keyEncoding: 'binary',
    // A number beside each value, for which that need not be copied: its checksum.
    useVersions: true,
  });
  return records;
}

/** The number of the last commit. A compacted copy continues the count. */
export function lastTransaction(environment: Environment): number {
  return (environment.getStats() as { readonly lastTxnId: number }).lastTxnId;
}

/** The commit is done, and synced, when the call returns; what the changes throw takes all of them back. */
const abortableAndSynced = 1 | 2;

export function commit(environment: Environment, changes: () => void): void {
  environment.transactionSync(changes, abortableAndSynced);
}

/**
 * What the tree and the count that is kept beside it say of each other. LMDB has no checksums: a damaged page can hide
 * records, which nothing else would notice.
 */
export function findHiddenRecords(records: Records): string[] {
  const { entryCount } = records.getStats() as { readonly entryCount: number };
  const found = records.getKeysCount();
  return found === entryCount ? [] : [`${entryCount} records were written, but ${found} can be found`];
}
