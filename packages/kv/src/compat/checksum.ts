import { crc32 } from 'node:zlib';
import { portableOf } from '../store/value.js';

/** CRC-32 of each byte, with zlib's polynomial. */
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xed_b8_83_20 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

const colon = 0x3a;
const zero = 0x30;
/** For a longer text, the call of zlib is worth its cost. */
const maxShortLength = 64;

const withByte = (crc: number, byte: number): number => table[(crc ^ byte) & 0xff]! ^ (crc >>> 8);

function withDigits(crc: number, value: number): number {
  const rest = Math.floor(value / 10);
  return withByte(rest === 0 ? crc : withDigits(crc, rest), zero + (value - 10 * rest));
}

/** What `crc32` gives for `${version}:${key.length}:${key}`, without making that string. Undefined unless the key is ASCII. */
function ofAsciiKey(version: number, key: string): number | undefined {
  let crc = withByte(withDigits(withByte(withDigits(-1, version), colon), key.length), colon);
  for (let at = 0; at < key.length; at++) {
    const code = key.charCodeAt(at);
    if (code > 0x7f) return undefined;
    crc = withByte(crc, code);
  }
  return ~crc >>> 0;
}

/**
 * The version comes first and ends with a non-digit, so the field boundaries are unambiguous. Members of older releases compare their
 * checksums with this one, and have the portable form.
 */
export function checksumOf(key: string, text: string, version: number, lease: string): number {
  const isShort = lease === '' && key.length <= maxShortLength && Number.isSafeInteger(version) && version >= 0;
  const head = (isShort ? ofAsciiKey(version, key) : undefined) ?? crc32(`${version}:${key.length}:${key}${lease}`);
  return crc32(portableOf(text), head) | 0;
}
