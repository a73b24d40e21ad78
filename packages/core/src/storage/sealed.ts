import { checksum } from './checksum.js';
import type { StoredRecord } from './engine.js';

const sumBytes = 4;

/** Appends the checksum to the value, for libraries that store only a value per key. */
export function seal(key: Uint8Array, value: Uint8Array): Buffer {
  const sealed = Buffer.allocUnsafe(value.length + sumBytes);
  sealed.set(value);
  sealed.writeUInt32LE(checksum(key, value), value.length);
  return sealed;
}

/** The record of a sealed value, without a copy. A value that is too short gets a sum that never matches. */
export function unseal(key: Uint8Array, sealed: Buffer): StoredRecord {
  const length = sealed.length - sumBytes;
  if (length < 0) return { key, value: sealed, sum: -1 };
  return { key, value: sealed.subarray(0, length), sum: sealed.readUInt32LE(length) };
}
