import { Buffer } from 'node:buffer';
import { crc32 } from 'node:zlib';
import type { KeyValue } from '@raft/core';

/*
 * The records of a small batch as one piece of bytes, little-endian:
 *   for each record: u16 bytes of the key, u16 bytes of the value, key, value
 *   u32 CRC-32 of all that
 */
const lengthsBytes = 4;
const sumBytes = 4;

const sumOf = (packed: Buffer): number => crc32(packed.subarray(0, -sumBytes));

/** Copies the records together. `bytes` is the length of all their keys and values, each shorter than 64 KiB. */
export function pack(records: readonly KeyValue[], bytes: number): Buffer {
  const packed = Buffer.allocUnsafe(bytes + records.length * lengthsBytes + sumBytes);
  let at = 0;
  for (const { key, value } of records) {
    at = packed.writeUInt16LE(key.length, at);
    at = packed.writeUInt16LE(value.length, at);
    packed.set(key, at);
    packed.set(value, at + key.length);
    at += key.length + value.length;
  }
  packed.writeUInt32LE(sumOf(packed), at);
  return packed;
}

export function isIntact(packed: Buffer): boolean {
  return packed.length > sumBytes && sumOf(packed) === packed.readUInt32LE(packed.length - sumBytes);
}

/** The records of an intact batch, as views into it. */
export function unpack(packed: Buffer): KeyValue[] {
  const records: KeyValue[] = [];
  for (let at = 0; at < packed.length - sumBytes;) {
    const keyAt = at + lengthsBytes;
    const valueAt = keyAt + packed.readUInt16LE(at);
    at = valueAt + packed.readUInt16LE(at + 2);
    records.push({ key: packed.subarray(keyAt, valueAt), value: packed.subarray(valueAt, at) });
  }
  return records;
}
