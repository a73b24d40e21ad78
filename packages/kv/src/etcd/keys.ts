import type { Keys } from '../engine/operations.js';
import { byteKey, storedKey, storedPrefix } from '../store/byte-keys.js';
import { contains, type KeyRange, keyAfter, sharedPrefix } from '../store/key-range.js';
import type { WatchScope } from '../watch/watch-index.js';
import type { EtcdKeys } from './types.js';

/**
 * Converts etcd's `key` and `end` to a range of byte strings. An `end` of '' means one key, and '\0' no upper bound.
 */
export function byteRange({ key, end }: EtcdKeys): KeyRange {
  return { start: key, end: end === '' ? keyAfter(key) : end === '\0' ? null : end };
}

/** The reverse of `byteRange`. */
export function etcdKeysOf({ start, end }: KeyRange): EtcdKeys {
  return { key: start, end: end === keyAfter(start) ? '' : (end ?? '\0') };
}

export function keysOf(keys: EtcdKeys): Keys {
  return keys.end === '' ? { kind: 'one', key: storedKey(keys.key) } : { kind: 'byteRange', range: byteRange(keys) };
}

/** The scope of a watch, for a `WatchIndex` of byte strings. */
export function scopeOf(keys: EtcdKeys): WatchScope {
  const range = byteRange(keys);
  const isOneKey = keys.end === '';
  return { prefix: isOneKey ? keys.key : sharedPrefix(range), isOneKey, has: (key) => contains(range, key) };
}

/** The scope of a watch, for a `WatchIndex` of stored keys. */
export function storedScopeOf(keys: EtcdKeys): WatchScope {
  const { prefix, isOneKey, has } = scopeOf(keys);
  if (isOneKey) {
    const stored = storedKey(prefix);
    return { prefix: stored, isOneKey, has: (key) => key === stored };
  }
  return { prefix: storedPrefix(prefix), isOneKey, has: (key) => has(byteKey(key)) };
}
