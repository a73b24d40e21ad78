import type { WatchContext, Watcher } from '@raft/base';
import { type Guard, guardOf } from '../access/guard.js';
import { withoutHashes } from '../access/requests.js';
import type { KvPrincipal } from '../access/types.js';
import { Meter } from '../engine/meter.js';
import type { Outcome, Sliced } from '../engine/operations.js';
import { Reading } from '../engine/reading.js';
import type { ReadableMap } from '../map-state.js';
import {
  inProcess,
  type KvTextQuery,
  type KvUsage,
  type MapQuery,
  type WireEntry,
  type WireEvent,
} from '../protocol.js';
import { answerQueue } from '../recipes/queue/queries.js';
import type { Change } from '../store/change.js';
import { contains, type KeySelector, keyAfter, rangeOf, sharedPrefix } from '../store/key-range.js';
import type { ReadableStore } from '../store/store.js';
import { isBytes } from '../store/value.js';
import type { KvAnswer, KvPage, KvQuery } from '../types.js';
import { entryOf, eventOf, leastUnparsedLength, textEntryOf } from '../values.js';
import type { OpenCursor, Watches } from '../watch/watches.js';
import { compileQuery } from './compile.js';
import { readErrorOf } from './errors.js';
import { sizesUnder } from './sizes.js';

const leasesPerPage = 1_000;
/** A scan grows its pages because its entries were small. If they then get large, a page ends at this length. */
const grownPageLength = 256 * 1024;

type NativeQuery = Exclude<MapQuery, { readonly type: 'etcd' }>;

export function* answerNative(
  map: ReadableMap,
  query: NativeQuery,
  principal: KvPrincipal | undefined,
): Sliced<unknown> {
  try {
    return yield* resultOf(map, query, guardOf(map, principal));
  } catch (error) {
    throw readErrorOf(error);
  }
}

function* resultOf(map: ReadableMap, query: NativeQuery, guard: Guard | undefined): Sliced<unknown> {
  const { store } = map;
  const { history, tree, leases, restoredRevision } = store;
  switch (query.type) {
    case 'leases':
      return yield* leasesAfter(store, query.after, guard);
    case 'history': {
      const { historyMaxChanges: maxChanges, historyMaxBytes: maxBytes } = map.settings.limits;
      const restored = restoredRevision > 0 && { restoredRevision };
      const changes = guard === undefined ? history.length : 0;
      return { oldestRevision: history.complete.watch, changes, maxChanges, maxBytes, ...restored };
    }
    case 'queue':
      return answerQueue(map, query, guard);
    case 'usage':
      guard?.prefix('read', '');
      return {
        keys: tree.size,
        leases: leases.size,
        bytes: map.quota.bytes,
        countedBytes: map.quota.countedBytes,
        historyBytes: history.heapBytes,
        limits: map.settings.limits,
      } satisfies KvUsage;
    case 'sizes':
      guard?.prefix('read', query.prefix);
      return yield* sizesUnder(map, query.prefix);
    case 'access':
      if (guard !== undefined) throw guard.denial('read users or roles');
      return query[inProcess] === true ? map.access : withoutHashes(map.access);
  }
  const root = compileQuery(query, query.isGrown === true ? grownPageLength : undefined);
  const meter = map.queryMeter(false);
  guard?.step(root);
  const answer = yield* answerOf(query.type, yield* new Reading(store, meter).query({ root }), meter, query.values);
  if (query.type === 'range' && query.deadlines === true) return withDeadlines(store, answer as KvPage);
  const isOfLongScan = query.type === 'range' && typeof query.isGrown === 'boolean';
  return isOfLongScan ? Object.assign({ boundsGrown: true }, answer) : answer;
}

function withDeadlines({ leases, tree }: ReadableStore, page: KvPage): KvPage {
  const entries = page.entries.map((entry) => {
    if (entry.lease === undefined) return entry;
    // A write since the page's revision may have replaced the lease, as each refresh of a TTL does.
    const lease = leases.get(entry.lease) ?? leases.get(tree.peek().get(entry.key)?.lease ?? '');
    return { ...entry, deadline: lease?.kind === 'ttl' ? lease.deadline : null };
  });
  return { ...page, entries };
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
    ) {
      yield;
    }
  }
  return type === 'get' ? (entries[0] ?? null) : { entries, next: more ? entries.at(-1)!.key : null };
}

function* leasesAfter(
  { leases }: ReadableStore,
  after: string | undefined,
  guard: Guard | undefined,
): Sliced<unknown[]> {
  const page: unknown[] = [];
  const meter = new Meter(null);
  // For a user, the scan may skip any number of other users' leases. It must then yield, and so needs an immutable
  // view.
  const view = guard === undefined ? leases.peek() : leases.view();
  for (const [id, { ttlMs }] of view.entries(after === undefined ? '' : keyAfter(after))) {
    const keys = leases.countKeys(id);
    if (guard?.listsLease(id) !== false && page.push({ id, ttlMs, keys }) === leasesPerPage) break;
    if (guard !== undefined && meter.pauses(1 + keys)) yield;
  }
  return page;
}

export function watchKeys(
  watches: Watches,
  selector: KeySelector,
  { from, notify }: WatchContext,
  principal: KvPrincipal | undefined,
): Watcher<WireEvent> {
  const range = rangeOf(selector);
  const scope = {
    prefix: selector.key ?? sharedPrefix(range),
    isOneKey: selector.key !== undefined,
    has: (key: string) => contains(range, key),
  };
  const options = { scope, scale: 'version', from, needsPrevious: false, notify } as const;
  return asWatcher(watches.open(options, { kind: 'range', range }, principal), eventOf);
}

/** Adapts a cursor to core's `Watcher` interface. */
export function asWatcher<E>(cursor: OpenCursor, toEvent: (change: Change) => E): Watcher<E> {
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
