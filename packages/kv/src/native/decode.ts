import { AttachedValue, decodeAsAttached } from '@raft/base/internal';

/**
 * The bytes before and after the key of an encoded `set` whose value is an attachment. The leading 0x01 marks core's
 * short encoding.
 */
const beforeKey = Buffer.from('\x01"type":"set","key":"');
const afterKey = Buffer.from('","value":');
const [quote, backslash] = Buffer.from('"\\');

function hasAt(bytes: Uint8Array, at: number, part: Uint8Array): boolean {
  for (let i = 0; i < part.length; i++) if (bytes[at + i] !== part[i]) return false;
  return true;
}

/**
 * Decodes a command so that its attached values stay text, which is how the map stores them. Undefined for a command
 * without attachments. The key of a `set` is read without `JSON.parse`, unless it has an escape.
 */
export function decodeCommand(bytes: Uint8Array): unknown {
  if (!Buffer.isBuffer(bytes)) return undefined;
  if (!hasAt(bytes, 0, beforeKey)) return decodeAsAttached(bytes);
  let end = beforeKey.length;
  while (end < bytes.length && bytes[end] !== quote && bytes[end] !== backslash) end++;
  if (!hasAt(bytes, end, afterKey)) return decodeAsAttached(bytes);
  const value = new AttachedValue('json', bytes.toString(undefined, end + afterKey.length, bytes.length - 1));
  return { type: 'set', key: bytes.toString(undefined, beforeKey.length, end), value };
}
