import { isUint8Array } from 'node:util/types';
import { RaftError } from '@raft/base';
import { heapSizeWithoutGaps } from '@raft/base/internal';
import type { KvEvent } from '../../types.js';

interface Item<V> {
  readonly value: V;
  readonly version: number;
  readonly bytes: number;
}

/** The heap overhead of an item and its slot in the `Map`. */
const bytesPerItem = 100;

/** The keys and values of a mirror, within its size limit. */
export class Contents<V> {
  readonly #items = new Map<string, Item<V>>();
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get items(): ReadonlyMap<string, Item<V>> {
    return this.#items;
  }

  /** Applies all events, or throws and applies none. */
  apply(events: readonly KvEvent<V>[]): void {
    const changed = new Map(events.map((event) => [event.key, itemOf(event)]));
    let bytes = this.#bytes;
    for (const [key, item] of changed) bytes += (item?.bytes ?? 0) - (this.#items.get(key)?.bytes ?? 0);
    if (bytes > this.#maxBytes) {
      const message = `the mirror needs more than ${this.#maxBytes} bytes: mirror fewer keys, or raise its maxBytes`;
      throw new RaftError('RAFT_LIMIT_EXCEEDED', message, { details: { maxBytes: this.#maxBytes } });
    }
    this.#bytes = bytes;
    for (const [key, item] of changed) {
      if (item === undefined) this.#items.delete(key);
      else this.#items.set(key, item);
    }
  }

  /**
   * Yields the events that turn `earlier` into these contents. The revision of a deletion is unknown, so each delete
   * event has `revision` as its version.
   */
  *changesSince(earlier: Contents<V>, revision: number): Generator<KvEvent<V>> {
    for (const [key, { value, version }] of this.#items) {
      if (earlier.#items.get(key)?.version !== version) yield { type: 'put', key, value, version };
    }
    for (const key of earlier.#items.keys()) {
      if (!this.#items.has(key)) yield { type: 'delete', key, version: revision };
    }
  }
}

/** Protects a stored value from changes by the caller. JSON is already frozen; bytes cannot be, so they are copied. */
export function exposed<V>(value: V): V {
  return isUint8Array(value) ? (Buffer.from(value) as V) : value;
}

function itemOf<V>({ type, key, value, version }: KvEvent<V>): Item<V> | undefined {
  if (type === 'delete') return undefined;
  const bytes = bytesPerItem + heapSizeWithoutGaps(key);
  // Copy the bytes. A small Buffer is a slice of Node's shared pool, and storing it would keep the whole pool in
  // memory.
  if (isUint8Array(value)) return { value: new Uint8Array(value) as V, version, bytes: bytes + value.length };
  freeze(value);
  return { value, version, bytes: bytes + heapSizeWithoutGaps(value) };
}

function freeze(value: unknown): void {
  if (typeof value === 'object' && value !== null) Object.values(Object.freeze(value)).forEach(freeze);
}
