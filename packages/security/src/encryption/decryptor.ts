import { createDecipheriv, type KeyObject } from 'node:crypto';
import type { Keyring } from './keyring.js';
import { algorithm, bodyAt, counterAt, nonceBytes, nonceCounterAt, overheadBytes, saltAt, tagBytes } from './record.js';

/** The size of the subkey cache. There is one subkey for each opening of the store whose records still exist. */
const maxSubkeys = 1024;

const cipherOptions = { authTagLength: tagBytes };

/** Decrypts records encrypted under any key of a keyring. */
export class Decryptor {
  readonly #keyring: Keyring;
  readonly #subkeys = new Map<string, KeyObject>();
  readonly #nonce = Buffer.alloc(nonceBytes);

  constructor(keyring: Keyring) {
    this.#keyring = keyring;
  }

  /** The record's value; `undefined` if it was modified, moved from another `key`, or needs an unknown master key. */
  open(key: Uint8Array, record: Uint8Array): Buffer | undefined {
    const bytes = Buffer.from(record.buffer, record.byteOffset, record.byteLength);
    const subkey = bytes.length < overheadBytes ? undefined : this.#subkeyOf(bytes);
    if (subkey === undefined) return undefined;
    bytes.copy(this.#nonce, nonceCounterAt, counterAt, bodyAt);
    const tagAt = bytes.length - tagBytes;
    const decipher = createDecipheriv(algorithm, subkey, this.#nonce, cipherOptions);
    decipher.setAAD(key).setAuthTag(bytes.subarray(tagAt));
    const value = decipher.update(bytes.subarray(bodyAt, tagAt));
    try {
      decipher.final();
      return value;
    } catch {
      return undefined;
    }
  }

  #subkeyOf(record: Buffer): KeyObject | undefined {
    const id = record.toString('latin1', 0, counterAt);
    const known = this.#subkeys.get(id);
    if (known !== undefined) return known;
    const subkey = this.#keyring.find(record.toString('hex', 0, saltAt))?.subkey(record.subarray(saltAt, counterAt));
    if (subkey === undefined) return undefined;
    if (this.#subkeys.size === maxSubkeys) this.#subkeys.clear();
    this.#subkeys.set(id, subkey);
    return subkey;
  }
}
