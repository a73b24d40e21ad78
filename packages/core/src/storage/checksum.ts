import { crc32 } from 'node:zlib';

/** FNV-1a, 32 bits: for a dozen bytes it costs a tenth of a call into zlib. */
function hashKey(key: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key[i]!, 0x01000193);
  return hash >>> 0;
}

/**
 * The checksum stored with each record, because not every library detects a flipped bit. The CRC is seeded with a hash
 * of the key, so that a value under the wrong key is detected too.
 */
export function checksum(key: Uint8Array, value: Uint8Array): number {
  const start = hashKey(key);
  // Skip zlib for an empty value. Some empty arrays have a null data pointer, for which zlib returns 0 instead of the
  // seed.
  return value.length === 0 ? start : crc32(value, start);
}
