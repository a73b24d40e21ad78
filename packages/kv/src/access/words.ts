/** How errors and the audit log name keys. */

import type { Keys } from '../engine/operations.js';
import { storedKey } from '../store/byte-keys.js';
import { type KeyRange, keyAfter, prefixEnd } from '../store/key-range.js';
import { bytePrefixRange } from './ranges.js';

const maxShownLength = 200;

/** Quotes a key or name for a message. It is escaped and truncated, because a client can choose any text. */
export function quoted(text: string): string {
  return text.length <= maxShownLength ? JSON.stringify(text) : `${JSON.stringify(text.slice(0, maxShownLength))}…`;
}

export function keysText(keys: Keys): string {
  if (keys.kind === 'one') return quoted(keys.key);
  return keys.kind === 'range' ? rangeText(keys.range, prefixEnd(keys.range.start), quoted) : byteRangeText(keys.range);
}

export function byteRangeText(range: KeyRange): string {
  return rangeText(range, bytePrefixRange(range.start).end, (bytes) => quoted(storedKey(bytes)));
}

function rangeText({ start, end }: KeyRange, endOfPrefix: string | null, text: (bound: string) => string): string {
  if (end === null && start <= '\0') return 'all keys';
  if (end === keyAfter(start)) return text(start);
  if (end === endOfPrefix) return `the prefix ${text(start)}`;
  return `the keys from ${text(start)}${end === null ? '' : ` before ${text(end)}`}`;
}
