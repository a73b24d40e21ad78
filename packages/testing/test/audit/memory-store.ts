import { memoryStorage, RaftError, type Storage } from '@raft/core';

export type StoreChange = (sound: Storage) => Partial<Storage>;

/** A store in memory, with some methods replaced. While `server.isDown`, its reads and writes fail. */
export function changedStore(change?: StoreChange, server = { isDown: false }): Storage {
  const memory = memoryStorage();
  const request = <T>(call: () => Promise<T>): Promise<T> =>
    server.isDown ? Promise.reject(new RaftError('RAFT_STORAGE_UNAVAILABLE', 'no connection')) : call();
  const sound: Storage = {
    open: () => memory.open(),
    close: () => memory.close(),
    get: (key) => request(() => memory.get(key)),
    set: (key, value, options) => changed.batch([{ type: 'set', key, value }], options),
    delete: (key, options) => changed.batch([{ type: 'delete', key }], options),
    batch: (ops, options) => request(() => memory.batch(ops, options)),
    getRange: (start, end, options) => request(() => memory.getRange(start, end, options)),
  };
  const changed = { ...sound, ...change?.(sound) };
  return changed;
}

export function piecesOf<T>(items: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, n) => items.slice(n * size, (n + 1) * size));
}
