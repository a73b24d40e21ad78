import { isUtf8 } from 'node:buffer';
import { jsonProblem } from '../json.js';
import { base64Mark, isBytes } from '../store/value.js';

/** The last text found valid. Several layers validate the same value in a row, and only the first has to parse it. */
let lastValid = '0';

export function isJsonText(text: string): boolean {
  if (text === lastValid) return true;
  // Reject most non-JSON text here, which is cheaper than an exception from `JSON.parse`.
  if (!/^\s*(?:[-\d"[{]|true|false|null)/.test(text) || /\p{Surrogate}/u.test(text)) return false;
  try {
    if (jsonProblem(JSON.parse(text)) !== undefined) return false;
  } catch {
    return false;
  }
  lastValid = text;
  return true;
}

/**
 * The portable form of a value: JSON in UTF-8 stays as it is written, and reads natively as JSON; anything else reads
 * as bytes.
 */
export function textOfBytes(bytes: Buffer): string {
  const text = isUtf8(bytes) ? bytes.toString() : '';
  return isJsonText(text) ? text : base64Mark + bytes.toString('base64');
}

/** The bytes of a value in its portable or its stored form. */
export function bytesOfText(text: string): Buffer {
  if (isBytes(text)) return Buffer.from(text.slice(1), 'latin1');
  return text.startsWith(base64Mark) ? Buffer.from(text.slice(1), 'base64') : Buffer.from(text);
}

/** The length of `bytesOfText(text)`. */
export function byteLengthOfText(text: string): number {
  if (isBytes(text)) return text.length - 1;
  return text.startsWith(base64Mark) ? Buffer.byteLength(text.slice(1), 'base64') : Buffer.byteLength(text);
}
