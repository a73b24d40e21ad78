import { isUtf8 } from 'node:buffer';
import { findLoss } from '@raft/base/helpers';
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
 * Converts an etcd value to the text that commands carry (its portable form). Valid JSON in UTF-8 is kept exactly, and
 * `KvClient` reads it as JSON. Anything else becomes `base64Mark` plus base64, and `KvClient` reads it as bytes. So does
 * JSON of which parsing would lose a part, such as a 64-bit id. `isJsonText` must accept that, because old logs have it.
 */
export function textOfBytes(bytes: Buffer): string {
  const text = isUtf8(bytes) ? bytes.toString() : '';
  return isJsonText(text) && findLoss(text) === undefined ? text : base64Mark + bytes.toString('base64');
}

/** The reverse of `textOfBytes`. It also accepts the form in which the map stores bytes: see `store/value.ts`. */
export function bytesOfText(text: string): Buffer {
  if (isBytes(text)) return Buffer.from(text.slice(1), 'latin1');
  return text.startsWith(base64Mark) ? Buffer.from(text.slice(1), 'base64') : Buffer.from(text);
}

/** The length of `bytesOfText(text)`. */
export function byteLengthOfText(text: string): number {
  if (isBytes(text)) return text.length - 1;
  return text.startsWith(base64Mark) ? Buffer.byteLength(text.slice(1), 'base64') : Buffer.byteLength(text);
}
