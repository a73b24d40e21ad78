import { type BatchOp, type RangeOptions, silentLogger } from '@raft/core';
import {
  BaseStorage,
  checksum,
  type KeyRange,
  type StorageEngine,
  type StoredRecord,
  StoreErrors,
} from '@raft/core/storage';

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');

// The lock. A store that other processes can open needs one of the kernel or of its server.
const inUse = new WeakSet<object>();

// What is particular to a library: here a `Map`, whose keys sort as hexadecimal text.
class MapEngine implements StorageEngine {
  constructor(private readonly records: Map<string, StoredRecord>) {}

  get(key: Uint8Array): StoredRecord | undefined {
    const record = this.records.get(hex(key));
    return record && structuredClone(record);
  }

  getRange({ start, end }: KeyRange, { limit, reverse }: RangeOptions): StoredRecord[] {
    const keys = [...this.records.keys()].filter((key) => key >= hex(start) && key < hex(end)).sort();
    const chosen = (reverse ? keys.reverse() : keys).slice(0, limit);
    return chosen.map((key) => structuredClone(this.records.get(key)!));
  }

  // All or nothing: nothing in it can fail. With `flush` a real store syncs here.
  write(ops: readonly BatchOp[], _flush: boolean): void {
    for (const op of ops) {
      if (op.type === 'delete') this.records.delete(hex(op.key));
      else if (op.type === 'deleteRange') {
        for (const { key } of this.getRange(op, {})) this.records.delete(hex(key));
      } else {
        const key = Uint8Array.from(op.key);
        const value = Uint8Array.from(op.value);
        this.records.set(hex(key), { key, value, sum: checksum(key, value) });
      }
    }
  }

  close(): void {
    inUse.delete(this.records);
  }
}

// `BaseStorage` adds the order of calls, the checks of arguments and checksums, and the stop after a failure.
export class MapStorage extends BaseStorage<MapEngine> {
  constructor(private readonly records: Map<string, StoredRecord>) {
    super({ errors: new StoreErrors({ store: 'map storage', place: 'here' }), sync: true, logger: silentLogger });
  }

  protected async openEngine(): Promise<MapEngine> {
    if (inUse.has(this.records)) throw this.errors.inUse();
    inUse.add(this.records);
    return new MapEngine(this.records);
  }
}
