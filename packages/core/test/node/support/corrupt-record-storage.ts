import { type BatchOp, memoryStorage, RaftError, type Storage } from '../../../src/index.js';

/** A storage with its own checksums: it reports one record as corrupt, by key, until that is rewritten. */
export interface CorruptRecordStorage extends Storage {
  /** The key of the corrupt record in hexadecimal; empty if all are intact. */
  refused: string;
}

export function corruptRecordStorage(): CorruptRecordStorage {
  const storage = memoryStorage();
  const self: CorruptRecordStorage = {
    refused: '',
    open: () => storage.open(),
    close: () => storage.close(),
    async get(key) {
      if (hex(key) === self.refused) throw damaged(self.refused);
      return storage.get(key);
    },
    set: (key, value, options) => storage.set(key, value, options),
    delete: (key, options) => storage.delete(key, options),
    async getRange(start, end, options) {
      const records = await storage.getRange(start, end, options);
      if (records.every(({ key }) => hex(key) !== self.refused)) return records;
      throw damaged(self.refused);
    },
    batch(ops, options) {
      if (ops.some((op) => writes(op, self.refused))) self.refused = '';
      return storage.batch(ops, options);
    },
  };
  return self;
}

function damaged(record: string): RaftError {
  return new RaftError('RAFT_STORAGE_CORRUPT', 'damaged', { details: { record } });
}

function writes(op: BatchOp, key: string): boolean {
  return op.type === 'set' && hex(op.key) === key;
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}
