import type { JsonValue } from '../json.js';
import type { KvCommand } from '../types.js';

/** What stands around the key in a `set` whose value core has marked as a valid attachment, with the first byte of its short form. */
const beforeKey = Buffer.from('\x01"type":"set","key":"');
const afterKey = Buffer.from('","value":');
const [quote, backslash] = Buffer.from('"\\');

function hasAt(bytes: Uint8Array, at: number, part: Uint8Array): boolean {
  for (let i = 0; i < part.length; i++) if (bytes[at + i] !== part[i]) return false;
  return true;
}

/** The most frequent command, read from its bytes without `JSON.parse`, which would be a third of the work of applying it. */
export class EncodedSet {
  readonly type = 'set';

  private constructor(
    readonly key: string,
    /** The JSON of the value. */
    readonly text: string,
  ) {}

  /** Undefined for any other command, and for a key with an escape. */
  static of(bytes: Uint8Array): EncodedSet | undefined {
    if (!hasAt(bytes, 0, beforeKey) || !Buffer.isBuffer(bytes)) return undefined;
    let end = beforeKey.length;
    while (end < bytes.length && bytes[end] !== quote && bytes[end] !== backslash) end++;
    if (!hasAt(bytes, end, afterKey)) return undefined;
    const key = bytes.toString(undefined, beforeKey.length, end);
    return new EncodedSet(key, bytes.toString(undefined, end + afterKey.length, bytes.length - 1));
  }

  get value(): JsonValue {
    return JSON.parse(this.text) as JsonValue;
  }

  toJSON(): KvCommand {
    return { type: this.type, key: this.key, value: this.value };
  }
}
