import { resolve } from 'node:path';
import { type BatchOp, type RangeOptions, silentLogger } from '@raft/core';
import {
  BaseStorage,
  checksum,
  type KeyRange,
  type StorageEngine,
  type StoredRecord,
  StoreErrors,
  type Trouble,
} from '@raft/core/storage';
import { Journal } from './journal.js';

/** An operation as the journal has it. Keys are hexadecimal, which sorts as their bytes do. */
type Change =
  | { readonly type: 'set'; readonly key: string; readonly base64: string; readonly sum: number }
  | { readonly type: 'delete'; readonly key: string }
  | { readonly type: 'deleteRange'; readonly start: string; readonly end: string };

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');

function toChange(op: BatchOp): Change {
  if (op.type === 'deleteRange') return { type: op.type, start: hex(op.start), end: hex(op.end) };
  if (op.type === 'delete') return { type: op.type, key: hex(op.key) };
  const base64 = Buffer.from(op.value).toString('base64');
  return { type: op.type, key: hex(op.key), base64, sum: checksum(op.key, op.value) };
}

/** Keeps all records in memory, and rebuilds them from the journal when it opens. */
class FileEngine implements StorageEngine {
  readonly #records = new Map<string, Extract<Change, { type: 'set' }>>();
  readonly #journal: Journal;

  constructor(directory: string, errors: StoreErrors) {
    this.#journal = new Journal(directory, errors, (body) => this.#apply(JSON.parse(body.toString())));
  }

  get(key: Uint8Array): StoredRecord | undefined {
    return this.#read(hex(key));
  }

  getRange({ start, end }: KeyRange, { limit, reverse }: RangeOptions): StoredRecord[] {
    const keys = this.#keysIn(hex(start), hex(end)).sort();
    if (reverse) keys.reverse();
    return keys.slice(0, limit).flatMap((key) => this.#read(key) ?? []);
  }

  write(ops: readonly BatchOp[], flush: boolean): void {
    const changes = ops.map(toChange);
    // One frame for the whole batch makes it atomic.
    if (changes.length > 0) this.#journal.append(Buffer.from(JSON.stringify(changes)));
    // Also for an empty batch, which makes the earlier ones durable.
    if (flush) this.#journal.sync();
    this.#apply(changes);
  }

  close(): void {
    this.#journal.close();
  }

  /** New arrays each time, because they belong to the caller. */
  #read(key: string): StoredRecord | undefined {
    const record = this.#records.get(key);
    return record && { key: Buffer.from(key, 'hex'), value: Buffer.from(record.base64, 'base64'), sum: record.sum };
  }

  #keysIn(start: string, end: string): string[] {
    return [...this.#records.keys()].filter((key) => key >= start && key < end);
  }

  #apply(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.type === 'set') this.#records.set(change.key, change);
      else if (change.type === 'delete') this.#records.delete(change.key);
      else for (const key of this.#keysIn(change.start, change.end)) this.#records.delete(key);
    }
  }
}

const diagnose = (error: unknown): Trouble | undefined => (Object(error).code === 'ENOSPC' ? 'full' : undefined);

/** A store in a directory. `BaseStorage` checks arguments and checksums, orders the calls, and stops after a failed write. */
export class FileStorage extends BaseStorage<FileEngine> {
  readonly #path: string;

  constructor(directory: string) {
    const path = resolve(directory);
    const errors = new StoreErrors({ store: 'file storage', place: path, diagnose });
    // With `path`, the node watches the free space of that disk.
    super({ errors, path, sync: true, logger: silentLogger });
    this.#path = path;
  }

  protected async openEngine(): Promise<FileEngine> {
    return new FileEngine(this.#path, this.errors);
  }
}
