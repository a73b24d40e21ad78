import { isUtf8 } from 'node:buffer';
import { jsonProblem } from '../json.js';
import { bytesMark } from '../store/record.js';

const nonAscii = /[\u0080-\uffff]/;
/** A byte that is not part of valid UTF-8 is stored as this lone surrogate plus the byte. */
const escapeBase = 0xdc00;

/** The position of the first character that is not ASCII, or -1. */
export const asciiLength = (key: string): number => key.search(nonAscii);

/** The map's key for a byte string. */
export function storedKey(byteString: string): string {
  if (!nonAscii.test(byteString)) return byteString;
  const bytes = Buffer.from(byteString, 'latin1');
  if (isUtf8(bytes)) return bytes.toString();
  let key = '';
  for (let at = 0; at < bytes.length; ) {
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
  return key.replace(/(\p{Surrogate})|\P{Surrogate}+/gu, (text, lone: string | undefined) =>
    lone === undefined ? Buffer.from(text).toString('latin1') : String.fromCharCode(lone.charCodeAt(0) - escapeBase),
  );
}

export function isJsonText(text: string): boolean {
  // Most other values fail here, which is cheaper than an exception.
  if (!/^\s*(?:[-\d"[{]|true|false|null)/.test(text) || /\p{Surrogate}/u.test(text)) return false;
  try {
    return jsonProblem(JSON.parse(text)) === undefined;
  } catch {
    return false;
  }
}

/** The stored form of a value: JSON in UTF-8 stays as it is written, and reads natively as JSON; anything else reads as bytes. */
export function textOfBytes(bytes: Buffer): string {
  const text = isUtf8(bytes) ? bytes.toString() : '';
  return isJsonText(text) ? text : bytesMark + bytes.toString('base64');
}

/** The reverse of `textOfBytes`. */
export function bytesOfText(text: string): Buffer {
  return text.startsWith(bytesMark) ? Buffer.from(text.slice(bytesMark.length), 'base64') : Buffer.from(text);
}
