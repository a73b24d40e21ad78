import type { WatchContext, Watcher } from '@raft/core';
import { Meter } from '../engine/meter.js';
import type { Outcome, Sliced } from '../engine/operations.js';
import { Reading } from '../engine/reading.js';
import type { KvTextQuery, KvUsage, MapQuery, WireEntry, WireEvent } from '../protocol.js';
import { answerQueue } from '../queue/queries.js';
import type { Change } from '../store/change.js';
import { contains, type KeySelector, keyAfter, rangeOf, sharedPrefix } from '../store/key-range.js';
import type { ReadableStore } from '../store/store.js';
import { isBytes } from '../store/value.js';
import type { KvAnswer, KvQuery } from '../types.js';
import type { Cursor } from '../watch/cursor.js';
import type { Watches } from '../watch/watches.js';
import { compileQuery } from './compile.js';
import { readErrorOf } from './errors.js';
import { entryOf, eventOf, leastUnparsedLength, textEntryOf } from './values.js';

const leasesPerPage = 1_000;

export function* answerNative(
  store: ReadableStore,
  query: Exclude<MapQuery, { readonly type: 'etcd' }>,
): Sliced<unknown> {
  const { history, tree, leases, restoredRevision } = store;
  switch (query.type) {
    case 'leases':
      return leasesAfter(store, query.after);
    case 'history': {
      const { historyMaxChanges: maxChanges, historyMaxBytes: maxBytes } = store.limits;
      const restored = restoredRevision > 0 && { restoredRevision };
      return { oldestRevision: history.complete.watch, changes: history.length, maxChanges, maxBytes, ...restored };
    }
    case 'queue':
      return answerQueue(store, query);
    case 'usage':
      return { keys: tree.size, leases: leases.size, bytes: store.bytes, limits: store.limits } satisfies KvUsage;
  }
  const meter = new Meter(store.queryLimits(false));
  try {
    const outcome = yield* new Reading(store, meter).query({ root: compileQuery(query) });
    return yield* answerOf(query.type, outcome, meter, query.values);
  } catch (error) {
    throw readErrorOf(error);
  }
}

export function* answerOf(
  type: KvQuery['type'],
  { pairs, count, more }: Outcome,
  meter: Meter,
  values?: KvTextQuery['values'],
): Sliced<KvAnswer> {
  if (type === 'count') return count;
  const entries: WireEntry[] = [];
  for (const [key, record] of pairs) {
    const { text } = record;
    entries.push(values === undefined ? entryOf(key, record, meter.limits === null) : textEntryOf(key, record, values));
    if (
      type === 'range' &&
      meter.pauses(1, isBytes(text) ? text.length / 4 : Math.min(text.length, leastUnparsedLength))
    )
      yield;
  }
  return type === 'get' ? (entries[0] ?? null) : { entries, next: more ? entries.at(-1)!.key : null };
}

function leasesAfter({ leases }: ReadableStore, after: string | undefined): unknown[] {
  const page: unknown[] = [];
  for (const [id, { ttlMs }] of leases.peek().entries(after === undefined ? '' : keyAfter(after))) {
    if (page.push({ id, ttlMs, keys: leases.countKeys(id) }) === leasesPerPage) break;
  }
  return page;
}

export function watchKeys(watches: Watches, selector: KeySelector, { from, notify }: WatchContext): Watcher<WireEvent> {
  const range = rangeOf(selector);
  const scope = {
    prefix: selector.key ?? sharedPrefix(range),
    isOneKey: selector.key !== undefined,
    has: (key: string) => contains(range, key),
  };
  return asWatcher(watches.open({ scope, scale: 'version', from, needsPrevious: false, notify }), eventOf);
}

/** A cursor as core needs it. */
export function asWatcher<E>(cursor: Cursor, toEvent: (change: Change) => E): Watcher<E> {
  return {
    take() {
      try {
        const { changes, through } = cursor.take();
        const events = changes.map(toEvent);
        return through === undefined ? { events } : { events, through };
      } catch (error) {
        throw readErrorOf(error);
      }
    },
    close: () => cursor.close(),
  };
}
