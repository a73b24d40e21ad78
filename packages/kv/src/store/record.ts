import { crc32 } from 'node:zlib';

/** A stored value. Immutable, so the tree, its views and the history share it. */
export interface KvRecord {
  /** JSON text, or `#` and the base64 of bytes. */
  readonly text: string;
  /** The log index of the entry that wrote it. */
  readonly version: number;
  /** The id of its lease; empty for none. */
  readonly lease: string;
  /** The change numbers of this write and of the key's creation: see `Store.changeNumber`. */
  readonly modified: number;
  readonly created: number;
  /** Writes since the key's creation, this one included. */
  readonly writes: number;
  /** Of the key, the text, the version and the lease. */
  readonly checksum: number;
}

export const bytesMark = '#';

/** A record as application version 1 knows it. The other fields follow from the version, so every member has the same. */
export function plainRecord(key: string, text: string, version: number): KvRecord {
  return recordOf(key, text, version, '', version, version, 1);
}

export function recordOf(
  key: string,
  text: string,
  version: number,
  lease: string,
  modified: number,
  created: number,
  writes: number,
): KvRecord {
  // The version comes first and ends with a non-digit, so the field boundaries are unambiguous.
  const checksum = crc32(text, crc32(`${version}:${key.length}:${key}${lease}`)) | 0;
  return { text, version, lease, modified, created, writes, checksum };
}
