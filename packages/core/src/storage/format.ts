import type { KeyRange } from './engine.js';
import type { StoreErrors } from './errors.js';

/** The key of the format marker, for stores with no other place for it. Longer than any other key, and sorts last. */
export const formatKey = Buffer.alloc(1025, 0xff);

/** The value of the format marker. */
export const currentFormat = Buffer.from('raft 1');

/** An equivalent range with bounds short enough for the libraries' key limits. It excludes `formatKey`. */
export function shortRange({ start, end }: KeyRange): KeyRange {
  return { start: start.subarray(0, formatKey.length), end: end.subarray(0, formatKey.length) };
}

/** Rejects another application's store before anything is changed. Returns whether the store is new. */
export function inspectFormat(
  found: Uint8Array | undefined,
  isEmpty: boolean,
  errors: StoreErrors,
): { readonly isNew: boolean } {
  if (found === undefined) {
    if (!isEmpty) throw errors.foreign('this is the database of another application');
    return { isNew: true };
  }
  const format = Buffer.from(found).toString();
  if (format === currentFormat.toString()) return { isNew: false };
  const version = Number(/^raft (\d+)/.exec(format)?.[1]);
  throw version > 1 ? errors.tooNew(version) : errors.corrupt('the format marker is corrupt');
}

/** Whether two byte strings differ in exactly one bit. */
export function isOneBitApart(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  const [difference, another] = Array.from(a, (byte, at) => byte ^ b[at]!).filter((bits) => bits !== 0);
  return difference !== undefined && another === undefined && (difference & (difference - 1)) === 0;
}
