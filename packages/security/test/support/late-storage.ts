import { setImmediate as nextIteration } from 'node:timers/promises';
import type { Storage } from '@raft/core';

/** A storage whose operations take effect synchronously, and resolve some event-loop iterations later. */
export function lateStorage(storage: Storage, turns = 3): Storage {
  const late = async <T>(operation: Promise<T>): Promise<T> => {
    for (let turn = 0; turn < turns; turn++) await nextIteration();
    return operation;
  };
  return {
    open: () => late(storage.open()),
    close: () => late(storage.close()),
    get: (key) => late(storage.get(key)),
    getRange: (start, end, options) => late(storage.getRange(start, end, options)),
    set: (key, value, options) => late(storage.set(key, value, options)),
    delete: (key, options) => late(storage.delete(key, options)),
    batch: (ops, options) => late(storage.batch(ops, options)),
  };
}
