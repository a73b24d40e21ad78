import { answerEtcd } from './etcd/queries.js';
import type { WireEntry, WireQuery } from './protocol.js';
import { compacted } from './store/history.js';
import { endingAt, type KeyRange, keyAfter, rangeOf } from './store/key-range.js';
import { RangeReader } from './store/reader.js';
import type { Store } from './store/store.js';
import type { KvPage, KvRange } from './types.js';
import { entryOf } from './values.js';

const defaultLimit = 100;
const leasesPerPage = 1_000;
/** UTF-16 units of values after which a page ends: at most two bytes each. */
const maxPageLength = 2 * 1024 * 1024;

/** Sums the lengths of the values that were read. */
export interface ReadMeter {
  length: number;
}

export function answer(store: Store, query: WireQuery, meter: ReadMeter = { length: 0 }): unknown {
  switch (query.type) {
    case 'get': {
      const { key, revision } = query;
      const record =
        revision === undefined
          ? store.tree.get(key)
          : readerAt(store, rangeOf({ key }), revision).pairs().next().value?.[1];
      meter.length += record?.text.length ?? 0;
      return entryOf(key, record);
    }
    case 'range':
      return pageOf(store, query, meter);
    case 'count': {
      const { prefix, start, end } = query;
      return readerAt(store, rangeOf({ prefix, start, end }), query.revision).count();
    }
    case 'leases':
      return leasesAfter(store, query.after);
    case 'etcd':
      return answerEtcd(store, query.request);
    case 'history': {
      const { history, restoredRevision } = store;
      const restored = restoredRevision > 0 && { restoredRevision };
      return { oldestRevision: history.start.watch, changes: history.length, ...history.limits, ...restored };
    }
  }
}

function readerAt(store: Store, range: KeyRange, revision: number | undefined): RangeReader {
  if (revision === undefined) return new RangeReader(store, range);
  const { history } = store;
  if (revision < history.start.read) throw compacted(revision, history.start.read);
  return new RangeReader(store, range, history.find('version', revision + 1));
}

function pageOf(store: Store, query: KvRange, meter: ReadMeter): KvPage {
  const { prefix, start, end, after, limit = defaultLimit, reverse = false, revision } = query;
  let range = rangeOf({ prefix, start, end });
  if (reverse) range = endingAt(range, after);
  else if (after !== undefined && after >= range.start) range = { ...range, start: keyAfter(after) };
  const entries: WireEntry[] = [];
  const maxLength = meter.length + maxPageLength;
  for (const [key, record] of readerAt(store, range, revision).pairs(reverse)) {
    if (entries.length === limit || meter.length > maxLength) return { entries, next: entries.at(-1)!.key };
    entries.push(entryOf(key, record));
    meter.length += record.text.length;
  }
  return { entries, next: null };
}

function leasesAfter({ leases }: Store, after: string | undefined): unknown[] {
  const page: unknown[] = [];
  for (const [id, { ttlMs }] of leases.peek().entries(after === undefined ? '' : keyAfter(after))) {
    if (page.push({ id, ttlMs, keys: leases.countKeys(id) }) === leasesPerPage) break;
  }
  return page;
}
