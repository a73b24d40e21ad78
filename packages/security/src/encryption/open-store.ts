import type { BatchOp, KeyValue, LoggerLike, RangeOptions, Storage } from '@raft/core';
import type { StoreErrors } from '@raft/core/storage';
import { checkBatch, checkKey, checkLimit, checkRange, type StorageSession } from '@raft/core/storage';
import { BackgroundRekey } from './background.js';
import { Decryptor } from './decryptor.js';
import { Encryptor } from './encryptor.js';
import { keyIdOf, type MasterKey, noKey } from './key.js';
import { unlock, writeKeyList } from './key-list.js';
import type { Keyring } from './keyring.js';
import { MetadataStorage } from './metadata-storage.js';
import { Rewriter } from './rewriter.js';

export interface OpenStoreOptions {
  /** Already open; closed with this object. */
  readonly storage: Storage;
  readonly keyring: Keyring;
  readonly errors: StoreErrors;
}

/** An encrypted store while it is open. */
export class OpenEncryptedStore implements StorageSession {
  readonly #options: OpenStoreOptions;
  readonly #records: MetadataStorage;
  readonly #decryptor: Decryptor;
  #encryptor: Encryptor;
  /** Fingerprints of the master keys that records may need. */
  #needed: readonly string[];
  #rewriter: Rewriter | undefined;
  #background: BackgroundRekey | undefined;

  private constructor(options: OpenStoreOptions, records: MetadataStorage, needed: readonly string[]) {
    this.#options = options;
    this.#records = records;
    this.#needed = needed;
    this.#decryptor = new Decryptor(options.keyring);
    this.#encryptor = new Encryptor(options.keyring.current);
  }

  /** Rejects, before anything is written, if a needed key is missing. */
  static async open(options: OpenStoreOptions): Promise<OpenEncryptedStore> {
    const records = new MetadataStorage(options.storage);
    return new OpenEncryptedStore(options, records, await unlock(records, options.keyring, options.errors));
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

  /** Encrypts and forwards synchronously, so that batches keep their order. */
  batch(ops: readonly BatchOp[], sync: boolean): Promise<void> {
    checkBatch(ops, this.#options.errors);
    this.#rewriter?.onBatch(ops);
    const sealed = ops.map((op) => (op.type === 'set' ? { ...op, value: this.#encryptor.seal(op.key, op.value) } : op));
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

  /** Switches to `master`, re-encrypts every older record, and resolves to their number. */
  async rekey(master: MasterKey, signal: AbortSignal | undefined): Promise<number> {
    await this.#background?.stop();
    return this.#rekey(master, signal);
  }

  /** Re-encrypts records under previous keys until done, or until `rekey` or `close` is called. */
  rekeyInBackground(logger: LoggerLike): void {
    const { current } = this.#options.keyring;
    this.#background = new BackgroundRekey((signal) => this.#rekey(current, signal), logger);
  }

  async #rekey(master: MasterKey, signal: AbortSignal | undefined): Promise<number> {
    if (this.#rewriter !== undefined) throw this.#options.errors.refused('a rekey is already running. Wait for it');
    this.#rewriter = new Rewriter({
      storage: this.#records,
      isOld: (record) => !this.#isCurrent(record),
      renew: ({ key, value }) => this.#encryptor.seal(key, this.#valueOf(key, value, this.#hasClear)),
    });
    try {
      // The key list must be durable before the first record that needs the new key.
      await this.#need([...new Set([master.fingerprint, ...this.#needed])]);
      this.#options.keyring.use(master);
      this.#encryptor = new Encryptor(master);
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

  /** Whether a record is under the current key. An unencrypted record may happen to begin like one. */
  #isCurrent({ key, value }: KeyValue): boolean {
    if (!this.#encryptor.isOwn(value)) return false;
    return !this.#hasClear || this.#decryptor.open(key, value) !== undefined;
  }

  async #need(keys: readonly string[]): Promise<void> {
    if (keys.length !== this.#needed.length) await writeKeyList(this.#records, keys);
    this.#needed = keys;
  }

  /** `mayBeClear` is the state when the read was issued: a plaintext record can arrive after the rekey has finished. */
  #valueOf(key: Uint8Array, record: Uint8Array, mayBeClear: boolean): Uint8Array {
    const value = this.#decryptor.open(key, record);
    if (value !== undefined) return value;
    if (mayBeClear) return record;
    const name = Buffer.from(key).toString('hex');
    const what = `the record with key ${name} cannot be decrypted: it is corrupt, or was changed or moved`;
    throw this.#options.errors.corrupt(what, undefined, name);
  }
}
