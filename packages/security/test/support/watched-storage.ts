import { RaftError, type Storage } from '@raft/core';

export interface WatchedStorage extends Storage {
  /** Writes that have reached the storage. */
  readonly writes: number;
}

/** Counts the writes to a storage, and simulates a crash after `lastWrite`: every later operation fails. */
export function watchedStorage(storage: Storage, lastWrite = Number.POSITIVE_INFINITY): WatchedStorage {
  let writes = 0;
  let isLost = false;
  const whileThere = <T>(operation: () => Promise<T>): Promise<T> =>
    isLost ? Promise.reject(new RaftError('RAFT_STORAGE_FAILED', 'the machine is gone')) : operation();
  const write = (operation: () => Promise<void>): Promise<void> => {
    isLost ||= writes === lastWrite;
    if (!isLost) writes++;
    return whileThere(operation);
  };
  return {
    get writes() {
      return writes;
    },
    open: () => storage.open(),
    close: () => storage.close(),
    get: (key) => whileThere(() => storage.get(key)),
    getRange: (start, end, options) => whileThere(() => storage.getRange(start, end, options)),
    set: (key, value, options) => write(() => storage.set(key, value, options)),
    delete: (key, options) => write(() => storage.delete(key, options)),
    batch: (ops, options) => write(() => storage.batch(ops, options)),
  };
}
