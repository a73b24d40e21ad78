import { isUint8Array } from 'node:util/types';
import type { TxnCommand, WireValue } from '../protocol.js';
import type { KvOperation, KvTxn } from '../txn-types.js';
import type { KvPage } from '../types.js';

/** Replaces a `value` of bytes by its base64. Anything else, valid or not, passes as it is. */
export function toWire<T>(holder: T): T {
  const value = (holder as { readonly value?: unknown } | null | undefined)?.value;
  if (!isUint8Array(value)) return holder;
  const base64 = Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64');
  return { ...holder, value: base64, encoding: 'base64' };
}

/**
 * The reverse of `toWire`, for an entry, an event or a job. It always copies the object, because copying parses a
 * value that a member has left as JSON text.
 * @internal
 */
export function fromWire<T>(holder: T): T {
  if (typeof holder !== 'object' || holder === null) return holder;
  if (!('encoding' in holder)) return { ...holder };
  const { encoding: _, ...rest } = holder as T & WireValue;
  return { ...rest, value: Buffer.from(rest.value as string, 'base64') } as T;
}

export function pageFromWire<V>(page: KvPage<V>): KvPage<V> {
  return { ...page, entries: page.entries.map(fromWire) };
}

export function txnToWire(txn: KvTxn<unknown>): TxnCommand {
  const lists = Object.entries(txn ?? {}).map(([name, list]) => [name, Array.isArray(list) ? list.map(toWire) : list]);
  return Object.fromEntries([...lists, ['type', 'txn']]);
}

export function resultsFromWire(
  results: readonly unknown[],
  operations: readonly KvOperation<unknown>[] = [],
): unknown[] {
  return results.map((result, i) =>
    operations[i]?.type === 'range' ? pageFromWire(result as KvPage) : fromWire(result),
  );
}
