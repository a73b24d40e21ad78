import { type EncryptionKey, keyIdOf, MasterKey, noKey } from './key.js';

/** The master keys of a store: the current key for writing, and all keys for reading. */
export class Keyring {
  readonly #byId = new Map<string, MasterKey>();
  readonly #allowsPlaintext: boolean;
  #current: MasterKey;

  constructor(key: EncryptionKey, previousKeys: readonly EncryptionKey[]) {
    this.#current = new MasterKey(key);
    this.#allowsPlaintext = previousKeys.includes(noKey);
    const previous = previousKeys.filter((one) => one !== noKey).map((one) => new MasterKey(one));
    for (const master of [...previous, this.#current]) this.#add(master);
  }

  /** The key for writing. */
  get current(): MasterKey {
    return this.#current;
  }

  /** Includes `noKey` if unencrypted records are allowed. */
  get fingerprints(): readonly string[] {
    const fingerprints = [...this.#byId.values()].map(({ fingerprint }) => fingerprint);
    return this.#allowsPlaintext ? [...fingerprints, noKey] : fingerprints;
  }

  /** Finds a key by the id in a record. */
  find(id: string): MasterKey | undefined {
    return this.#byId.get(id);
  }

  /** Makes `master` the key for writing. */
  use(master: MasterKey): void {
    this.#add(master);
    this.#current = master;
  }

  #add(master: MasterKey): void {
    this.#byId.set(keyIdOf(master.fingerprint), master);
  }
}
