import { type DiskSpace, type LoggerLike, type Storage, silentLogger } from '@raft/core';
import { SessionStorage, StoreErrors } from '@raft/core/storage';
import { type EncryptionKey, MasterKey } from './key.js';
import { Keyring } from './keyring.js';
import { EncryptedSession } from './session.js';

export interface EncryptedStorageOptions {
  /** What is written is encrypted with this key. */
  readonly key: EncryptionKey;
  /**
   * Keys that what was written before may need, and the word `none` for what was written without encryption. Default: no
   * others.
   */
  readonly previousKeys?: readonly EncryptionKey[];
  /**
   * Once the store is open, what is under previous keys is encrypted with `key` in the background, in at most half of the
   * time. `false`: only `rekey` does that. Default `true`.
   */
  readonly rekeyOnOpen?: boolean;
  /** Told when previous keys are no longer needed. Default: silent. */
  readonly logger?: LoggerLike;
}

export interface RekeyOptions {
  /** What is written from now on is encrypted with this key. Default: the one in use. */
  readonly key?: EncryptionKey;
  /** Stops before the next few records. What is done stays done; call again for the rest. */
  readonly signal?: AbortSignal;
}

export interface RekeyResult {
  /** How many were encrypted anew. */
  readonly records: number;
}

/** A `Storage` whose values are encrypted. */
export interface EncryptedStorage extends Storage {
  /**
   * The ids of the keys that records may need, the one in use first, as `encryptionKeyId` gives them, and `none` while
   * some may be in clear; empty unless open. A previous key that is not among them can be thrown away.
   */
  readonly keyIds: readonly string[];
  /**
   * Encrypts everything that is not under the key in use with it, a few records at a time; the store serves meanwhile. Once
   * this resolves, no other key is needed. A crash before leaves a store that needs both.
   */
  rekey(options?: RekeyOptions): Promise<RekeyResult>;
}

class EncryptedStore extends SessionStorage<EncryptedSession> implements EncryptedStorage {
  readonly diskSpace?: () => Promise<DiskSpace>;
  readonly compact?: () => Promise<void>;
  readonly openDamaged?: () => Promise<void>;
  readonly acceptLoss?: () => Promise<void>;
  readonly #storage: Storage;
  readonly #keyring: Keyring;
  readonly #rekeyOnOpen: boolean;
  readonly #logger: LoggerLike;

  constructor(storage: Storage, options: EncryptedStorageOptions) {
    const { key, previousKeys = [], rekeyOnOpen = true, logger = silentLogger } = options;
    const place = 'path' in storage && typeof storage.path === 'string' ? storage.path : 'of this node';
    super(new StoreErrors({ store: 'encrypted storage', place }));
    this.#storage = storage;
    if (storage.diskSpace !== undefined) this.diskSpace = () => storage.diskSpace!();
    if (storage.compact !== undefined) this.compact = () => storage.compact!();
    if (storage.openDamaged !== undefined) {
      this.openDamaged = () => this.openSessionWith(() => storage.openDamaged!().then(() => this.#unlock()));
    }
    if (storage.acceptLoss !== undefined) this.acceptLoss = () => this.whileOpen(() => storage.acceptLoss!());
    this.#keyring = new Keyring(key, previousKeys);
    this.#rekeyOnOpen = rekeyOnOpen;
    this.#logger = logger;
  }

  get keyIds(): readonly string[] {
    return this.session?.keyIds ?? [];
  }

  async rekey({ key, signal }: RekeyOptions = {}): Promise<RekeyResult> {
    const master = key === undefined ? this.#keyring.current : new MasterKey(key);
    return { records: await this.whileOpen((session) => session.rekey(master, signal)) };
  }

  protected async openSession(): Promise<EncryptedSession> {
    await this.#storage.open();
    return this.#unlock();
  }

  /** Makes the session over the open store, or closes that. */
  async #unlock(): Promise<EncryptedSession> {
    try {
      const options = { storage: this.#storage, keyring: this.#keyring, errors: this.errors };
      const session = await EncryptedSession.open(options);
      if (this.#rekeyOnOpen && session.keyIds.length > 1) session.rekeyInBackground(this.#logger);
      return session;
    } catch (error) {
      await this.#storage.close();
      throw error;
    }
  }
}

/**
 * A store whose values are encrypted with AES-256-GCM before they reach `storage`, and verified when they are read. Keys
 * stay in clear, since their order is what a storage works with, and so does the length of each value.
 *
 * `open` refuses keys that are not those of the records, with `RAFT_INVALID_CONFIG` and before anything is written.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when a key is not 32 bytes.
 */
export function encryptedStorage(storage: Storage, options: EncryptedStorageOptions): EncryptedStorage {
  return new EncryptedStore(storage, options);
}
