import { createCipheriv, type KeyObject, randomFillSync } from 'node:crypto';
import { keyIdOf, type MasterKey } from './key.js';
import { algorithm, bodyAt, counterAt, nonceBytes, nonceCounterAt, overheadBytes, saltAt, tagBytes } from './record.js';

/** The limit per subkey: the record counter has 32 bits. */
const maxRecords = 2 ** 32;

const cipherOptions = { authTagLength: tagBytes };

/**
 * Encrypts records under its own subkey. The salt is random, so two instances never share a subkey, and the nonce is a
 * counter. A nonce is therefore never reused, which random nonces could not guarantee at the write rate of a log.
 */
export class Encryptor {
  readonly #master: MasterKey;
  readonly #recordsPerSubkey: number;
  /** The header of every record: master key id and salt. */
  readonly #head = Buffer.alloc(counterAt);
  readonly #nonce = Buffer.alloc(nonceBytes);
  #subkey: KeyObject;
  #sealed = 0;

  constructor(master: MasterKey, recordsPerSubkey = maxRecords) {
    this.#master = master;
    this.#recordsPerSubkey = recordsPerSubkey;
    this.#head.write(keyIdOf(master.fingerprint), 'hex');
    this.#subkey = this.#newSubkey();
  }

  /** Whether the record was encrypted under this master key, by any instance. */
  isOwn(record: Uint8Array): boolean {
    return record.length >= overheadBytes && this.#head.compare(record, 0, saltAt, 0, saltAt) === 0;
  }

  /** Encrypts `value`, bound to `key`. */
  seal(key: Uint8Array, value: Uint8Array): Buffer {
    if (this.#sealed === this.#recordsPerSubkey) this.#subkey = this.#newSubkey();
    const number = this.#sealed++;
    this.#nonce.writeUInt32BE(number, nonceCounterAt);
    const cipher = createCipheriv(algorithm, this.#subkey, this.#nonce, cipherOptions).setAAD(key);
    const record = Buffer.allocUnsafe(value.length + overheadBytes);
    record.set(this.#head);
    record.writeUInt32BE(number, counterAt);
    record.set(cipher.update(value), bodyAt);
    cipher.final();
    record.set(cipher.getAuthTag(), bodyAt + value.length);
    return record;
  }

  #newSubkey(): KeyObject {
    this.#sealed = 0;
    return this.#master.subkey(randomFillSync(this.#head.subarray(saltAt)));
  }
}
