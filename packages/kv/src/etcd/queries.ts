import { RaftError } from '@raft/core';
import { byteKey } from '../engine/byte-keys.js';
import { Meter } from '../engine/meter.js';
import type { Sliced } from '../engine/operations.js';
import { Reading } from '../engine/reading.js';
import { compareText, sorted } from '../engine/sort.js';
import { type EtcdQuery, inProcess } from '../protocol.js';
import type { ReadableStore } from '../store/store.js';
import { portableOf } from '../store/value.js';
import type { Watches } from '../watch/watches.js';
import { compileRead } from './compile.js';
import { asStored, failureOf, render, resultLimit } from './render.js';
import { EtcdWatches, eventsFrom } from './watches.js';

export function* answerEtcd(store: ReadableStore, query: EtcdQuery, watches: Watches): Sliced<object> {
  const revision = store.changeNumber;
  if (revision === 0) {
    const message = "etcd's protocol needs application version 2 of the map: upgrade all members";
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message);
  }
  try {
    return { ...(yield* resultOf(store, query, watches)), revision };
  } catch (error) {
    return failureOf(error);
  }
}

function* resultOf(store: ReadableStore, query: EtcdQuery, watches: Watches): Sliced<object> {
  const { request } = query;
  // The server in this process streams its answers. For any other caller they become one JSON text, and must be smaller.
  const streams = query[inProcess] === true;
  const meter = new Meter(store.queryLimits(streams));
  switch (request.op) {
    case 'status':
      return {};
    case 'watches':
      return streams ? { watches: new EtcdWatches(watches) } : {};
    case 'leases': {
      const leases: string[] = [];
      for (const [id] of store.leases.view().entries()) {
        meter.produce(id.length);
        leases.push(id);
        if (meter.pauses(0.25)) yield;
      }
      return { leases };
    }
    case 'clientUrls':
      return { urls: [...store.clientUrls] };
    case 'leaseKeys': {
      const keys: string[] = [];
      for (const key of store.leases.keysOf(request.lease)) {
        meter.touch(key.length);
        keys.push(byteKey(key));
        if (meter.pauses(0.25)) yield;
      }
      return { keys: yield* sorted(keys, compareText, meter) };
    }
    case 'events':
      return eventsFrom(watches, request.from, request);
    default: {
      const program = { root: compileRead(request), ...(!streams && { checkResult: resultLimit(meter) }) };
      return yield* render(
        request,
        yield* new Reading(store, meter).query(program),
        streams ? asStored : portableOf,
        meter,
      );
    }
  }
}
