import { crc32 } from 'node:zlib';
import type { KvRecord } from './snapshot/format.js';

const twoTo32 = 2 ** 32;

/**
 * An incremental hash of all keys, values and versions: the sum of one checksum per record, so an update costs only as
 * much as the record it changes.
 */
export class Fingerprint {
  #sum = 0;

  get value(): number {
    return this.#sum;
  }

  add(key: string, record: KvRecord): void {
    this.#sum = (this.#sum + checksumOf(key, record)) % twoTo32;
  }

  remove(key: string, record: KvRecord): void {
    this.#sum = (this.#sum + twoTo32 - checksumOf(key, record)) % twoTo32;
  }
}

/** The version comes first and ends with a non-digit, so the field boundaries are unambiguous. */
function checksumOf(key: string, { json, version }: KvRecord): number {
  return crc32(json, crc32(`${version}:${key.length}:${key}`));
}
