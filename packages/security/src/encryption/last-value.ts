import { crc32 } from 'node:zlib';

/*
 * The value stored under the highest possible key:
 *   0   4  `RNTE`
 *   4   4  CRC-32 of the metadata
 *   8   4  length of the metadata
 *  12   …  the metadata
 *   …   …  1, then the caller's record for this key; absent if there is none
 */
const magic = Buffer.from('RNTE');
const metadataAt = 12;

export interface LastValue {
  /** `undefined` if it is corrupt. */
  readonly metadata: Buffer | undefined;
  readonly record: Buffer | undefined;
}

const recordMark = Uint8Array.of(1);

/** Encodes the part of the value that precedes the caller's record. */
export function encodeMetadata(metadata: Uint8Array): Buffer {
  const head = Buffer.alloc(metadataAt);
  magic.copy(head);
  head.writeUInt32BE(crc32(metadata), 4);
  head.writeUInt32BE(metadata.length, 8);
  return Buffer.concat([head, metadata]);
}

/** Encodes the whole value. `head` is the result of `encodeMetadata`. */
export const encodeLastValue = (head: Uint8Array, record: Uint8Array | undefined): Uint8Array =>
  record === undefined ? head : Buffer.concat([head, recordMark, record]);

/** `undefined` if the value does not begin with metadata. */
export function decodeLastValue(value: Uint8Array): LastValue | undefined {
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  if (bytes.length < metadataAt || bytes.compare(magic, 0, magic.length, 0, magic.length) !== 0) return undefined;
  const recordAt = metadataAt + bytes.readUInt32BE(8);
  const metadata = bytes.subarray(metadataAt, recordAt);
  return {
    metadata: crc32(metadata) === bytes.readUInt32BE(4) ? metadata : undefined,
    record: bytes.length > recordAt ? bytes.subarray(recordAt + recordMark.length) : undefined,
  };
}
