import type { StoreErrors } from '@raft/core/storage';
import { type Database, open, type RootDatabase } from 'lmdb';
import type { LmdbSettings } from './options.js';

/** The memory-mapped file. It holds one database, named after the format. */
export type Environment = RootDatabase<undefined, Buffer>;

export type Records = Database<Buffer, Buffer>;

const name = 'raft 1';

/** Maps the file. Does not write to an existing one. */
export function openEnvironment(path: string, { sync, mapSizeBytes }: LmdbSettings): Environment {
  const environment: Environment = open({
    path,
    noSubdir: true,
    keyEncoding: 'binary',
    maxDbs: 1,
    mapSize: mapSizeBytes,
    // One reader at a time; the other slots allow for stale readers of dead processes.
    maxReaders: 16,
    // Each commit syncs its data pages, then its meta page.
    overlappingSync: false,
    noSync: !sync,
    // Its batch has a promise that nobody can handle, so a failed commit would end the process.
    eventTurnBatching: false,
  });
  // Clear stale readers, or their pages would never be reused.
  environment.readerCheck();
  return environment;
}

/** Opens or creates the records database. Rejects a foreign file. */
export function openRecords(environment: Environment, errors: StoreErrors): Records {
  // LMDB's names are NUL-terminated.
  const names = [...environment.getKeys()].map((key) => String(key).replace('\0', ''));
  const other = names.find((found) => found !== name);
  const version = /^raft (\d+)$/.exec(other ?? '')?.[1];
  if (version !== undefined) throw errors.tooNew(Number(version));
  if (other !== undefined) throw errors.foreign('this is the database of another application');
  const records: Records = environment.openDB({
    name,
    encoding: 'binary',
    keyEncoding: 'binary',
    // LMDB's per-value version number holds the checksum, which avoids copying the value.
    useVersions: true,
  });
  return records;
}

/** The number of the last commit. A compacted copy continues the count. */
export function lastTransaction(environment: Environment): number {
  return (environment.getStats() as { readonly lastTxnId: number }).lastTxnId;
}

/** Transaction flags: the commit is synced before the call returns, and an exception rolls back all changes. */
const abortableAndSynced = 1 | 2;

export function commit(environment: Environment, changes: () => void): void {
  environment.transactionSync(changes, abortableAndSynced);
}

/**
 * Like `commit`, in Node's thread pool. `enqueue` calls `put` and `remove`, which become one transaction, and must not throw.
 * The library's asynchronous transactions will not do: their thread waits for a callback, and `process.exit` for that thread.
 */
export async function commitInPool(records: Records, enqueue: () => void): Promise<void> {
  try {
    await records.batch(enqueue);
  } catch (error) {
    // The reason for a failed commit is the rejection of this promise.
    await (error as { readonly commitError?: Promise<never> }).commitError;
    throw error;
  }
}

/**
 * Compares the records in the tree with the stored count. LMDB has no checksums, so a corrupt page could hide records
 * unnoticed.
 */
export function findHiddenRecords(records: Records): string[] {
  const { entryCount } = records.getStats() as { readonly entryCount: number };
  const found = records.getKeysCount();
  return found === entryCount ? [] : [`${entryCount} records were written, but ${found} can be found`];
}
