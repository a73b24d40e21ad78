import type { BatchOp, KeyValue, LoggerLike, RangeOptions, Storage } from '@raft/core';
import {
  checkBatch,
  checkKey,
  checkLimit,
  checkRange,
  type StorageSession,
  type StoreErrors,
} from '@raft/core/storage';
import { BackgroundRekey } from './background.js';
import { keyIdOf, type MasterKey, noKey } from './key.js';
import { unlock, writeKeyList } from './key-list.js';
import type { Keyring } from './keyring.js';
import { NotedStorage } from './noted-storage.js';
import { Opener } from './opener.js';
import { Rewriter } from './rewriter.js';
import { Sealer } from './sealer.js';

export interface SessionOptions {
  /** Open; the session closes it. */
  readonly storage: Storage;
  readonly keyring: Keyring;
  readonly errors: StoreErrors;
}

/** An encrypted store while it is open. */
export class EncryptedSession implements StorageSession {
  readonly #options: SessionOptions;
  readonly #records: NotedStorage;
  readonly #opener: Opener;
  #sealer: Sealer;
  /** Fingerprints of the master keys that records may need. */
  #needed: readonly string[];
  #rewriter: Rewriter | undefined;
  #background: BackgroundRekey | undefined;

  private constructor(options: SessionOptions, records: NotedStorage, needed: readonly string[]) {
    this.#options = options;
    this.#records = records;
    this.#needed = needed;
    this.#opener = new Opener(options.keyring);
    this.#sealer = new Sealer(options.keyring.current);
  }

  /** Rejects before anything is written when the keys are not those of the records. */
  static async open(options: SessionOptions): Promise<EncryptedSession> {
    const records = new NotedStorage(options.storage);
    return new EncryptedSession(options, records, await unlock(records, options.keyring, options.errors));
  }

  get keyIds(): readonly string[] {
    return this.#needed.map(keyIdOf);
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    checkKey(key, this.#options.errors);
    const mayBeClear = this.#hasClear;
    const record = await this.#records.get(key);
    return record && this.#valueOf(key, record, mayBeClear);
  }

  /** Encrypts and hands on inside the call, so that batches keep the order of the calls. */
  batch(ops: readonly BatchOp[], sync: boolean): Promise<void> {
    checkBatch(ops, this.#options.errors);
    this.#rewriter?.note(ops);
    const sealed = ops.map((op) => (op.type === 'set' ? { ...op, value: this.#sealer.seal(op.key, op.value) } : op));
    return this.#records.batch(sealed, { sync });
  }

  async getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions): Promise<KeyValue[]> {
    checkRange(start, end, this.#options.errors);
    checkLimit(options, this.#options.errors);
    const mayBeClear = this.#hasClear;
    const records = await this.#records.getRange(start, end, options);
    return records.map(({ key, value }) => ({ key, value: this.#valueOf(key, value, mayBeClear) }));
  }

  async close(): Promise<void> {
    await this.#background?.stop();
    await this.#options.storage.close();
  }

  /** Writes with `master` from now on, encrypts every older record with it, and resolves to how many there were. */
  async rekey(master: MasterKey, signal: AbortSignal | undefined): Promise<number> {
    await this.#background?.stop();
    return this.#rekey(master, signal);
  }

  /** Encrypts what is under previous keys, until it is done, or `rekey` or `close` is called. */
  rekeyInBackground(logger: LoggerLike): void {
    const { current } = this.#options.keyring;
    this.#background = new BackgroundRekey((signal) => this.#rekey(current, signal), logger);
  }

  async #rekey(master: MasterKey, signal: AbortSignal | undefined): Promise<number> {
    if (this.#rewriter !== undefined) throw this.#options.errors.refused('a rekey is under way already. Wait for it');
    this.#rewriter = new Rewriter({
      storage: this.#records,
      isOld: (record) => !this.#isCurrent(record),
      renew: ({ key, value }) => this.#sealer.seal(key, this.#valueOf(key, value, this.#hasClear)),
    });
    try {
      // First the list of keys, then the first record that needs the new one.
      await this.#need([...new Set([master.fingerprint, ...this.#needed])]);
      this.#options.keyring.use(master);
      this.#sealer = new Sealer(master);
      const rewritten = await this.#rewriter.run(signal);
      await this.#need([master.fingerprint]);
      return rewritten;
    } finally {
      this.#rewriter = undefined;
    }
  }

  /** Whether some records may not be encrypted yet. */
  get #hasClear(): boolean {
    return this.#needed.includes(noKey);
  }

  /** Whether a record is under the key in use. One in clear may begin like one that is. */
  #isCurrent({ key, value }: KeyValue): boolean {
    if (!this.#sealer.isOwn(value)) return false;
    return !this.#hasClear || this.#opener.open(key, value) !== undefined;
  }

  async #need(keys: readonly string[]): Promise<void> {
    if (keys.length !== this.#needed.length) await writeKeyList(this.#records, keys);
    this.#needed = keys;
  }

  /** `mayBeClear`: when the record was asked for, some still were; it can arrive after the last one was encrypted. */
  #valueOf(key: Uint8Array, record: Uint8Array, mayBeClear: boolean): Uint8Array {
    const value = this.#opener.open(key, record);
    if (value !== undefined) return value;
    if (mayBeClear) return record;
    const name = Buffer.from(key).toString('hex');
    const what = `the record with key ${name} cannot be decrypted: it is damaged, or was changed or moved`;
    throw this.#options.errors.corrupt(what, undefined, name);
  }
}
