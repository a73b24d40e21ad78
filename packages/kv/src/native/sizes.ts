import { Meter } from '../engine/meter.js';
import type { Sliced } from '../engine/operations.js';
import type { ReadableMap } from '../map-state.js';
import { Account, growthOf } from '../quota.js';
import { namespaceLength, recipeName } from '../recipes/layout.js';
import { queueKeyOf } from '../recipes/queue/layout.js';
import type { QueueIndex } from '../recipes/queue/queue-index.js';
import { prefixEnd } from '../store/key-range.js';

interface Size {
  keys: number;
  /** The size that counts towards the quota. */
  bytes: number;
}

/**
 * The size of one key, of one queue, or of all keys that share a prefix up to the next `/` or `:`. A queue is listed
 * separately, and does not count towards the prefix that contains it.
 */
export interface SizePart extends Size {
  readonly kind: 'key' | 'prefix' | 'queue';
  /** The key, or the prefix of the keys. */
  readonly name: string;
  readonly queue?: { readonly queue: string; readonly namespace: string };
}

/** The total size of the keys under a prefix, and its breakdown. */
export interface MapSizes extends Size {
  /** The largest first. */
  readonly parts: readonly SizePart[];
  /** The parts that are too small to be listed. */
  readonly rest: Size;
}

const maxParts = 10;

/**
 * Adds up the sizes of the keys under `prefix`, and lists the largest keys, prefixes and queues among them. It pauses
 * regularly. A queue's index already has the queue's size, so its keys are skipped.
 */
export function* sizesUnder(map: Pick<ReadableMap, 'store' | 'queues'>, prefix: string): Sliced<MapSizes> {
  const view = map.store.tree.peek();
  const meter = new Meter(null);
  const largest = new Largest();
  let part: SizePart | undefined;
  for (let from: string | null = prefix; from !== null;) {
    const pairs = view.entries(from);
    from = null;
    for (const [key, record] of pairs) {
      if (!key.startsWith(prefix)) break;
      if (meter.pauses(1, key.length)) yield;
      const queuePrefix = queueKeyOf(key)?.prefix;
      const isInQueue = queuePrefix?.startsWith(prefix) === true && key.startsWith(queuePrefix);
      const queue = isInQueue ? map.queues.byPrefix.get(queuePrefix) : undefined;
      if (queue !== undefined) {
        largest.add(queuePart(queue, map.store.version));
        if (meter.pauses(10)) yield;
        from = prefixEnd(queue.prefix);
        break;
      }
      if (part?.kind !== 'prefix' || !key.startsWith(part.name)) {
        largest.add(part);
        part = emptyPart(key, prefix.length);
      }
      part.keys++;
      part.bytes += growthOf(key, undefined, record);
    }
  }
  largest.add(part);
  return largest.sizes;
}

function emptyPart(key: string, start: number): SizePart {
  const end = key.slice(start).search(/[/:]/);
  if (end < 0) return { kind: 'key', name: key, keys: 0, bytes: 0 };
  return { kind: 'prefix', name: key.slice(0, start + end + 1), keys: 0, bytes: 0 };
}

function queuePart(index: QueueIndex, version: number): SizePart {
  const { prefix: name, keys } = index;
  const account = new Account();
  index.charge(account, 1, version);
  const queue = { queue: recipeName(name), namespace: name.slice(0, namespaceLength(name)) };
  const bytes = account.data + account.deliveries + account.recipes + account.results;
  return { kind: 'queue', name, queue, keys, bytes };
}

class Largest {
  readonly sizes = { keys: 0, bytes: 0, parts: [] as SizePart[], rest: { keys: 0, bytes: 0 } };

  add(part: SizePart | undefined): void {
    if (part === undefined) return;
    const { parts, rest } = this.sizes;
    addTo(this.sizes, part);
    parts.splice(parts.findLastIndex(({ bytes }) => bytes >= part.bytes) + 1, 0, part);
    if (parts.length > maxParts) addTo(rest, parts.pop()!);
  }
}

function addTo(sum: Size, { keys, bytes }: Size): void {
  sum.keys += keys;
  sum.bytes += bytes;
}
