/** etcd's keys are bytes. A *byte string* has one character per byte, so that such strings compare as the bytes do. */
import { isUtf8 } from 'node:buffer';
import { type KeyRange, prefixEnd } from './key-range.js';

const nonAscii = /[\u0080-\uffff]/;
/** A byte that is not part of valid UTF-8 is stored as this lone surrogate plus the byte. */
const escapeBase = 0xdc00;

/** The position of the first character that is not ASCII, or -1. */
export const asciiLength = (key: string): number => (nonAscii.test(key) ? key.search(nonAscii) : -1);

/** The map's key for a byte string. */
export function storedKey(byteString: string): string {
  if (!nonAscii.test(byteString)) return byteString;
  const bytes = Buffer.from(byteString, 'latin1');
  if (isUtf8(bytes)) return bytes.toString();
  let key = '';
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at]!;
    const sequence = bytes.subarray(at, at + (first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4));
    const isValid = isUtf8(sequence);
    key += isValid ? sequence.toString() : String.fromCharCode(escapeBase + first);
    at += isValid ? sequence.length : 1;
  }
  return key;
}

/** The reverse of `storedKey`. */
export function byteKey(key: string): string {
  if (!nonAscii.test(key)) return key;
  if (!/\p{Surrogate}/u.test(key)) return Buffer.from(key).toString('latin1');
  return key.replace(/(\p{Surrogate})|\P{Surrogate}+/gu, (text, lone: string | undefined) =>
    lone === undefined ? Buffer.from(text).toString('latin1') : String.fromCharCode(lone.charCodeAt(0) - escapeBase),
  );
}

/**
 * Converts a byte prefix to a prefix of stored keys. Trailing bytes that may be an incomplete character are dropped.
 */
export function storedPrefix(bytePrefix: string): string {
  return storedKey(bytePrefix).replace(/\p{Surrogate}{1,3}$/u, '');
}

/**
 * Converts a range of byte strings to a range of the tree that contains all its keys. An ASCII bound means the same in
 * both orders. Any other bound is moved outwards: `/stück` to the start or end of all keys that continue `/st` with a
 * non-ASCII character.
 */
export function storedRange({ start, end }: KeyRange): KeyRange {
  const first = asciiLength(start);
  const last = asciiLength(end ?? '');
  return {
    start: first < 0 ? start : `${start.slice(0, first)}\x80`,
    end: end === null || last < 0 ? end : prefixEnd(end.slice(0, last)),
  };
}
