import { bytesMark } from '../store/record.js';
import type { Store } from '../store/store.js';
import { bytesOfText, storedKey } from './bytes.js';
import { Failure } from './failure.js';
import { ByteReader, pairOf } from './keys.js';
import type { EtcdPair, EtcdRange } from './types.js';

export interface Page {
  readonly pairs: readonly EtcdPair[];
  readonly count: number;
  readonly more: boolean;
}

/** A past revision must be read before the command writes: the history has no pending changes. */
export function readRange(store: Store, range: EtcdRange): Page {
  const { revision, limit } = range;
  if (revision > store.changeNumber) throw new Failure('futureRevision');
  if (revision > 0 && revision < store.history.start.number) throw new Failure('compacted');
  const { found, count } = range.end === '' && revision <= 0 ? lookUp(store, range) : scan(store, range);
  const wanted = range.countOnly ? [] : found.filter((pair) => isWithinBounds(pair, range));
  const more = limit > 0 && wanted.length > limit;
  const pairs = sorted(wanted, range).slice(0, more ? limit : undefined);
  return { pairs: range.keysOnly ? pairs.map((pair) => ({ ...pair, text: bytesMark })) : pairs, count, more };
}

interface Found {
  readonly found: EtcdPair[];
  readonly count: number;
}

function lookUp(store: Store, { key }: EtcdRange): Found {
  const record = store.tree.get(storedKey(key));
  return record === undefined ? { found: [], count: 0 } : { found: [pairOf(key, record)], count: 1 };
}

function scan(store: Store, range: EtcdRange): Found {
  const { limit, order, sortBy, minModified, maxModified, minCreated, maxCreated } = range;
  const reader = new ByteReader(store, range, range.revision);
  // As in etcd, a sort target without an order sorts only the first `limit` + 1 keys.
  const isInKeyOrder = order === 'none' || (order === 'ascending' && sortBy === 'key');
  const stopsEarly = limit > 0 && isInKeyOrder && !(minModified || maxModified || minCreated || maxCreated);
  const found: EtcdPair[] = [];
  if (!range.countOnly) for (const pair of reader.pairs()) if (found.push(pair) > limit && stopsEarly) break;
  return { found, count: reader.count() };
}

function isWithinBounds({ modified, created }: EtcdPair, range: EtcdRange): boolean {
  const within = (value: number, min: number, max: number): boolean => value >= min && (max === 0 || value <= max);
  return within(modified, range.minModified, range.maxModified) && within(created, range.minCreated, range.maxCreated);
}

/** Equal pairs stay in the order of their keys. */
function sorted(pairs: EtcdPair[], { order, sortBy }: EtcdRange): EtcdPair[] {
  const sign = order === 'descending' ? -1 : 1;
  if (sortBy === 'key') return sign > 0 ? pairs : pairs.reverse();
  if (sortBy !== 'text') return pairs.sort((a, b) => sign * (a[sortBy] - b[sortBy]));
  return pairs
    .map((pair) => ({ pair, value: bytesOfText(pair.text) }))
    .sort((a, b) => sign * a.value.compare(b.value))
    .map(({ pair }) => pair);
}
