import { RaftError } from '@raft/base';
import { type Guard, guardOf } from '../access/guard.js';
import type { KvPrincipal } from '../access/types.js';
import type { Meter } from '../engine/meter.js';
import type { Sliced } from '../engine/operations.js';
import { Reading } from '../engine/reading.js';
import { compareText, sorted } from '../engine/sort.js';
import type { ReadableMap } from '../map-state.js';
import { type EtcdQuery, inProcess } from '../protocol.js';
import { byteKey } from '../store/byte-keys.js';
import type { ReadableStore } from '../store/store.js';
import { portableOf } from '../store/value.js';
import type { Watches } from '../watch/watches.js';
import { compileRead } from './compile.js';
import { asStored, failureOf, render, resultLimit } from './render.js';
import { EtcdWatches } from './watches.js';

export function* answerEtcd(
  map: ReadableMap,
  query: EtcdQuery,
  watches: Watches,
  principal: KvPrincipal | undefined,
): Sliced<object> {
  const revision = map.store.changeNumber;
  if (revision === 0) {
    const message = "etcd's protocol needs application version 2 of the map: upgrade all members";
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message);
  }
  try {
    return { ...(yield* resultOf(map, query, watches, principal)), revision };
  } catch (error) {
    return failureOf(error);
  }
}

function* resultOf(
  map: ReadableMap,
  query: EtcdQuery,
  watches: Watches,
  principal: KvPrincipal | undefined,
): Sliced<object> {
  const { store } = map;
  const { request } = query;
  // The server in this process streams its answers. For any other caller they become one JSON text, and must be
  // smaller.
  const streams = query[inProcess] === true;
  // `EtcdWatches` checks the principal itself, for each watch.
  const guard = request.op === 'watches' ? undefined : guardOf(map, principal);
  const meter = map.queryMeter(streams);
  switch (request.op) {
    case 'status':
      return {
        bytes: guard === undefined ? map.quota.countedBytes : 0,
        compacted: store.compactedNumber,
        isFull: map.isFull,
      };
    case 'watches':
      return streams ? { watches: new EtcdWatches(watches, principal) } : {};
    case 'leases':
      return { leases: yield* leasesOf(store, guard, meter) };
    case 'clientUrls':
      return { urls: [...store.clientUrls] };
    case 'leaseKeys': {
      guard?.lease('read', request.lease);
      const keys: string[] = [];
      for (const key of store.leases.keysOf(request.lease)) {
        meter.touch(key.length);
        keys.push(byteKey(key));
        if (meter.pauses(0.25)) yield;
      }
      return { keys: yield* sorted(keys, compareText, meter) };
    }
    default: {
      const program = { root: compileRead(request), ...(!streams && { checkResult: resultLimit(meter) }) };
      guard?.step(program.root);
      return yield* render(
        request,
        yield* new Reading(store, meter).query(program),
        streams ? asStored : portableOf,
        meter,
      );
    }
  }
}

function* leasesOf(store: ReadableStore, guard: Guard | undefined, meter: Meter): Sliced<string[]> {
  const leases: string[] = [];
  for (const [id] of store.leases.view().entries()) {
    meter.produce(id.length);
    if (guard?.listsLease(id) !== false) leases.push(id);
    if (meter.pauses(guard === undefined ? 0.25 : 1 + store.leases.countKeys(id))) yield;
  }
  return leases;
}
